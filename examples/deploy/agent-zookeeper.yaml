# Three servers of ZooKeeper with the agent. Needs Kubernetes 1.28 or newer.
# An init container brings the agent. Build its image in netty-http/agent/target, and push it to your registry:
#   printf 'FROM busybox\nCOPY outrigger-agent.jar /\n' | docker build --tag outrigger-agent --file - .
# No port asks for a password. kubernetes.yaml shows tokens, a NetworkPolicy and a ServiceMonitor.
# With tokens, OUTRIGGER_DIAGNOSTICS=true adds the routes that help to find a deadlock or a leak.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookeeper
spec:
  serviceName: zookeeper-members
  replicas: 3
  podManagementPolicy: Parallel # The first member cannot become ready before a second one runs.
  ordinals:
    start: 1 # The number of a pod is the id of its server.
  selector:
    matchLabels:
      app.kubernetes.io/name: zookeeper
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zookeeper
    spec:
      terminationGracePeriodSeconds: 30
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
        - name: zookeeper
          image: zookeeper:3.9-jre-17
          env:
            - name: SERVER_JVMFLAGS
              value: -javaagent:/agent/outrigger-agent.jar=preset=zookeeper,address=0.0.0.0
            - name: OUTRIGGER_RUN_DIRECTORY # The agent watches this volume's space.
              value: /data/outrigger
            - name: ZOO_MY_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: ZOO_SERVERS
              value: >-
                server.1=zookeeper-1.zookeeper-members:2888:3888;2181
                server.2=zookeeper-2.zookeeper-members:2888:3888;2181
                server.3=zookeeper-3.zookeeper-members:2888:3888;2181
            - name: ZOO_CFG_EXTRA
              value: quorumListenOnAllIPs=true # The name of a new pod may not resolve yet.
            - name: ZOO_DATA_LOG_DIR
              value: /data
            - name: ZOO_AUTOPURGE_PURGEINTERVAL # in hours. By default, old snapshots and logs stay until the volume is full.
              value: "1"
          ports:
            - name: clients
              containerPort: 2181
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
              memory: 1500Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: agent
              mountPath: /agent
              readOnly: true
            - name: data
              mountPath: /data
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
  name: zookeeper-members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: zookeeper
  ports:
    - name: ops
      port: 9180
---
# Clients connect here, and reach only members that are ready.
apiVersion: v1
kind: Service
metadata:
  name: zookeeper
spec:
  selector:
    app.kubernetes.io/name: zookeeper
  ports:
    - name: clients
      port: 2181
---
# Kubernetes evicts one member at a time, and the next one when the first is ready again.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zookeeper
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: IfHealthyBudget # AlwaysAllow would evict all members while they wait for a quorum.
  selector:
    matchLabels:
      app.kubernetes.io/name: zookeeper
