# kv-node in Kubernetes. First create the tokens: the file for the node has lines of name, right and token; Prometheus needs the bare token.
#   token=$(openssl rand -hex 24)
#   kubectl create secret generic kv-node-tokens --from-literal=tokens="prometheus read $token
#   operator write $(openssl rand -hex 24)"
#   kubectl create secret generic kv-node-prometheus --from-literal=token="$token"
# There is no PodDisruptionBudget, because it could only block the drain of the pod's machine. agent-zookeeper.yaml has one for a cluster.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kv-node
  labels:
    app.kubernetes.io/name: kv-node
spec:
  serviceName: kv-node
  replicas: 1 # kv-node does not replicate: each further pod has data of its own.
  selector:
    matchLabels:
      app.kubernetes.io/name: kv-node
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kv-node
    spec:
      # The drain delay below, then the waits for clients, running jobs, workers and requests to the sidecar, and some reserve.
      # Kubernetes kills the node after this time; its default is 30.
      terminationGracePeriodSeconds: 60
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: kv-node
          image: kv-node:latest # the image of the Dockerfile, in your registry
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # The name survives the volume, and a copy in another namespace gets its own. A node that has backups already must keep its writer.
            # The members of a cluster share one writer, so use the name of the StatefulSet there.
            - name: OUTRIGGER_BACKUP_WRITER
              value: $(POD_NAMESPACE).$(POD_NAME)
            - name: OUTRIGGER_DRAIN_SECONDS # three failed readiness probes, and 1 s more
              value: "16"
            - name: OUTRIGGER_TOKEN_FILE
              value: /etc/kv-node/tokens
          ports:
            - name: resp
              containerPort: 6000
            - name: ops
              containerPort: 8080
          startupProbe: # A node may need half an hour to recover.
            httpGet:
              path: /startup
              port: ops
            periodSeconds: 5
            timeoutSeconds: 4 # The default of 1 s makes a pause of the garbage collector a failure.
            failureThreshold: 360
          livenessProbe:
            httpGet:
              path: /livez?shards=false
              port: ops
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 3
          resources:
            requests:
              cpu: 250m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tokens # no subPath: a changed secret would not arrive
              mountPath: /etc/kv-node
              readOnly: true
      volumes:
        - name: tokens
          secret:
            secretName: kv-node-tokens
            defaultMode: 288 # 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
apiVersion: v1
kind: Service
metadata:
  name: kv-node
  labels:
    app.kubernetes.io/name: kv-node
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: kv-node
  ports:
    - name: resp
      port: 6000
      targetPort: resp
    - name: ops
      port: 8080
      targetPort: ops
---
# RESP has no password: only pods with a label reach it. Probes of the kubelet come from the pod's machine, which is always allowed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kv-node
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kv-node
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              kv-node-client: "true"
      ports:
        - port: resp
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: ops
---
# For the Prometheus operator. Alerts and a dashboard are in examples/observability.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kv-node
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: kv-node
  endpoints:
    - port: ops
      path: /metrics
      interval: 15s
      authorization:
        credentials:
          name: kv-node-prometheus
          key: token
