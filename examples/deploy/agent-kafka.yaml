# Three nodes of Kafka, each a broker and a controller, with the agent. Needs Kubernetes 1.28 or newer. First give the cluster an id:
#   kubectl create configmap kafka --from-literal=cluster-id="$(kafka-storage.sh random-uuid)"
# An init container brings the agent. Build its image in netty-http/agent/target, and push it to your registry:
#   printf 'FROM busybox\nCOPY outrigger-agent.jar /\n' | docker build --tag outrigger-agent --file - .
# No port asks for a password. kubernetes.yaml shows tokens, a NetworkPolicy and a ServiceMonitor.
# With tokens, OUTRIGGER_DIAGNOSTICS=true adds the routes that help to find a deadlock or a leak.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
spec:
  serviceName: kafka-members
  replicas: 3
  podManagementPolicy: Parallel # The first member cannot become ready before a second one runs.
  updateStrategy:
    # A broker is ready before its replicas have caught up, so a rolling update would stop the next one too early.
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
    spec:
      terminationGracePeriodSeconds: 300
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000 # the image's user, who owns the directory to which the start script writes the configuration
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: agent
          image: outrigger-agent:latest # in your registry
          imagePullPolicy: IfNotPresent
          command: [cp, /outrigger-agent.jar, /agent/]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: agent
              mountPath: /agent
      containers:
        - name: kafka
          image: apache/kafka:4.4.0
          env:
            - name: KAFKA_OPTS
              value: -javaagent:/agent/outrigger-agent.jar=preset=kafka,address=0.0.0.0
            - name: OUTRIGGER_RUN_DIRECTORY # The agent watches this volume's space. Kafka refuses a foreign directory among its logs.
              value: /var/lib/kafka/data/outrigger
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: KAFKA_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: KAFKA_PROCESS_ROLES
              value: broker,controller
            - name: KAFKA_LISTENERS
              value: PLAINTEXT://:9092,CONTROLLER://:9093
            - name: KAFKA_ADVERTISED_LISTENERS
              value: PLAINTEXT://kafka-$(KAFKA_NODE_ID).kafka-members.$(NAMESPACE).svc:9092
            - name: KAFKA_CONTROLLER_LISTENER_NAMES
              value: CONTROLLER
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: 0@kafka-0.kafka-members:9093,1@kafka-1.kafka-members:9093,2@kafka-2.kafka-members:9093
            - name: KAFKA_LOG_DIRS
              value: /var/lib/kafka/data/logs # Kafka refuses a directory that has lost+found.
            - name: KAFKA_DEFAULT_REPLICATION_FACTOR
              value: "3"
            - name: KAFKA_MIN_INSYNC_REPLICAS
              value: "2"
            - name: CLUSTER_ID
              valueFrom:
                configMapKeyRef:
                  name: kafka
                  key: cluster-id
          ports:
            - name: clients
              containerPort: 9092
            - name: ops
              containerPort: 9180
          startupProbe: # It passes when the agent runs, so a long recovery does not end in a restart.
            httpGet:
              path: /startup
              port: ops
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 60
          livenessProbe: # It fails only if the whole JVM no longer answers.
            httpGet:
              path: /livez?shards=false
              port: ops
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 3
          lifecycle:
            preStop: # The agent delays no shutdown. During this pause the Service for clients drops the pod.
              exec:
                command: [sleep, "10"]
          resources:
            requests:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: agent
              mountPath: /agent
              readOnly: true
            - name: data
              mountPath: /var/lib/kafka/data
      volumes:
        - name: agent
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
# The members find each other here. They must do so before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: kafka-members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
  ports:
    - name: ops
      port: 9180
---
# Clients connect here, and reach only members that are ready.
apiVersion: v1
kind: Service
metadata:
  name: kafka
spec:
  selector:
    app.kubernetes.io/name: kafka
  ports:
    - name: clients
      port: 9092
---
# Kubernetes evicts one member at a time, and the next one when the first is ready again. A broker is ready before its replicas have
# caught up, so writes with acks=all can fail meanwhile. To avoid that, drain the next machine only when all replicas are in sync.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: IfHealthyBudget # AlwaysAllow would evict all members while they wait for a quorum.
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
