# Alerts for all nodes that carry the sidecar, whatever the name of their job. "critical" is worth a call at night, "warning" can wait until
# the morning. Before "runbook" put the address where you keep the documents.
groups:
  - name: outrigger
    rules:
      - alert: DataNodeDown
        # The second half leaves out targets that are no nodes. While all nodes of a job are down, only the alert itself remembers that they are.
        expr: up == 0 and on (job) (last_over_time(outrigger_ready[3d]) or last_over_time(ALERTS{alertname="DataNodeDown"}[1d]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} does not answer'
          description: 'Prometheus has not reached this node for 5 minutes. If its process is gone, start it.'
          runbook: docs/troubleshooting.md#datanodedown

      # The size of a job. A node that is counted twice for some minutes, because another one replaces it, does not raise it.
      - record: job:outrigger_nodes:min15m
        expr: min_over_time(count by (job) (outrigger_ready)[15m:1m])

      - alert: DataNodeMissing
        # A target that has left service discovery has no "up". This counts targets, since a pod comes back under another address.
        expr: (count by (job) (up) or 0 * max_over_time(job:outrigger_nodes:min15m[3d])) < max_over_time(job:outrigger_nodes:min15m[3d])
        for: 10m
        labels:
          severity: critical
          nodes: '{{ $value }}' # A silence with this label does not hide the loss of another node.
        annotations:
          summary: '{{ $labels.job }} has fewer nodes than before: {{ $value }}'
          description: 'Service discovery no longer lists a node, for example because its pod is Pending. If you removed the node on purpose, silence this alert for four days.'
          runbook: docs/troubleshooting.md#datanodemissing

      - alert: DataNodeNotReady
        # The range bridges the gaps of a node that crashes again and again. Kubernetes waits up to five minutes before a restart.
        expr: last_over_time(outrigger_ready[7m]) == 0 unless outrigger_waits_for_recovery == 1
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} runs, but is not ready'
          description: 'It has not been ready for 15 minutes. GET /ready?verbose on this node says why, and what to do.'
          runbook: docs/troubleshooting.md#datanodenotready

      - alert: DataNodeRefusesTraffic
        # A node that is not ready refuses traffic too, for example while it starts. DataNodeNotReady is for that.
        expr: outrigger_takes_traffic == 0 and outrigger_ready == 1 unless outrigger_waits_for_recovery == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} is ready, but refuses traffic'
          description: '/health/quick has answered 503 for 5 minutes, so load balancers avoid this node. GET /?verbose on it says why.'
          runbook: docs/troubleshooting.md#datanoderefusestraffic

      - alert: ShardsUnavailable
        # Recovering shards do not count. Only nodes with named shards have their gauge.
        expr: >-
          (outrigger_shards{status="unavailable"} - ignoring (status) group_left outrigger_shards_recovering
          or outrigger_shards{status="unavailable"}) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} shards on {{ $labels.instance }} serve no requests'
          description: 'GET /api/v1/status on any node says which members and shards are affected. First start the members that are down.'
          runbook: docs/troubleshooting.md#shardsunavailable

      - alert: ShardsMissing
        # A shard that one member finds is not lost. The range bridges the times in which no member can tell, such as the start of one.
        expr: (min by (job) (outrigger_cluster_missing_shards) or max by (job) (last_over_time(outrigger_cluster_missing_shards[5m]))) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} shards of {{ $labels.job }} are available on no member'
          description: 'GET /api/v1/status on any node says which members are affected, and lists numbered shards. Start the members that are down. If their data is gone, restore it from a backup.'
          runbook: docs/troubleshooting.md#shardsmissing

      # The nodes that were recovering a quarter of an hour ago, and have restarted since. A restart resets the counters.
      - record: instance:outrigger_restarted_in_recovery:15m
        expr: max_over_time(outrigger_shards_recovering[7m] offset 15m) > 0 and on (job, instance) resets(outrigger_http_requests_total[15m]) > 0

      - alert: ShardRecoveryStalled
        # A process cannot see that its predecessors have died in the same recovery. The second part looks for three such restarts, well apart.
        expr: >-
          outrigger_shard_recovery_stalled_seconds >= 15 * 60
          or max_over_time(outrigger_shards_recovering[7m]) > 0 and count_over_time(instance:outrigger_restarted_in_recovery:15m[6h:15m]) > 2
        labels:
          severity: critical
        annotations:
          summary: 'The recovery of a shard on {{ $labels.instance }} has stalled'
          description: 'It has made no progress for 15 minutes, or the node keeps restarting. GET /?verbose on this node names the shard.'
          runbook: docs/troubleshooting.md#shardrecoverystalled

      - alert: RedundancyLost
        # A host whose shards have a single replica on purpose says so with singleNode(true).
        # During a long recovery of one node, the others cannot be spared, but waiting is all that helps.
        expr: outrigger_restart_safe == 0 unless on (job) min_over_time(outrigger_shards_recovering[10m]) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'If {{ $labels.instance }} goes down too, data may be unavailable'
          description: 'Do not restart this node. GET /cluster/restart-safety says which members to bring back first, or which shards lack replicas.'
          runbook: docs/troubleshooting.md#redundancylost

      - alert: CheckFailing
        # Among these checks are backup-latest, backup-locations, backup-replacement and backup-upkeep.
        # backup-tables is only degraded if a restore would fail. The checks of the JVM are degraded at worst, and have the next four alerts.
        expr: >-
          outrigger_health_status{critical="false"} == 0
          or outrigger_health_status{critical="false", check="backup-tables"} < 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'The check {{ $labels.check }} of {{ $labels.instance }} fails'
          description: 'The node still serves requests. GET /health/checks/{{ $labels.check }} on this node says what is wrong, and what to do.'
          runbook: docs/troubleshooting.md#checkfailing

      - alert: ThreadsDeadlocked
        # The gauge counts only confirmed deadlocks. The check is also degraded if its search times out.
        expr: outrigger_deadlocked_threads > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} threads of {{ $labels.instance }} are deadlocked'
          description: 'Requests that need them hang. Save their stacks from GET /health/checks/outrigger-deadlock on this node, and then restart it.'
          runbook: docs/troubleshooting.md#threadsdeadlocked

      - alert: HeapAlmostFull
        # The gauge keeps its value until the next collection, so the check decides whether it is recent. The check alone is also degraded if it times out.
        expr: outrigger_heap_after_gc_ratio > 0.9 and on (job, instance) outrigger_health_status{check="outrigger-heap"} == 0.5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The heap of {{ $labels.instance }} is {{ $value | humanizePercentage }} full after garbage collection'
          description: 'The node may soon run out of memory. Before you restart it, POST /admin/histogram lists the classes that fill the heap.'
          runbook: docs/troubleshooting.md#heapalmostfull

      - alert: FileDescriptorsAlmostUsed
        expr: outrigger_file_descriptors_ratio > 0.9 and on (job, instance) outrigger_health_status{check="outrigger-descriptors"} == 0.5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors'
          description: 'It may soon be unable to open files and accept connections. Find what it does not close, or raise its limit of open files.'
          runbook: docs/troubleshooting.md#filedescriptorsalmostused

      - alert: VolumeAlmostFull
        # The check, unlike the gauges, also notices a volume that does not answer.
        expr: outrigger_health_status{check="outrigger-disk"} == 0.5
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'A volume of {{ $labels.instance }} is almost full, or does not answer'
          description: 'GET /health/checks/outrigger-disk on this node names the path. Free space on the volume, or enlarge it.'
          runbook: docs/troubleshooting.md#volumealmostfull

      - alert: MetricsLost
        # A scrape succeeds without the metrics that throw or hang, so "up" stays 1.
        expr: increase(outrigger_scrape_errors_total[5m]) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Metrics of the source {{ $labels.source }} on {{ $labels.instance }} are missing'
          description: 'Dashboards and alerts do not see them. The log of this node names what throws or hangs.'
          runbook: docs/troubleshooting.md#metricslost

      - alert: CertificateExpires
        expr: outrigger_certificate_remaining_seconds < 14 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}'
          description: 'Replace the certificate and key files. The node reads them without a restart.'
          runbook: docs/troubleshooting.md#certificateexpires

  # These rules fire only for nodes that make backups.
  - name: outrigger-backups
    rules:
      # The members of a cluster share a writer. The newest backup that one of them knows counts.
      - record: job_writer:outrigger_backup_last_success_timestamp_seconds:max
        expr: >-
          max by (job, writer) (outrigger_backup_last_success_timestamp_seconds
          + ignoring (writer) group_left (writer) 0 * outrigger_backup_writer_start_timestamp_seconds)

      # Since when a writer has had no backup: since its last one, or else since its first start. The ranges remember nodes that are gone.
      - record: job_writer:outrigger_backup_none_since_timestamp_seconds:15d
        expr: >-
          max_over_time(job_writer:outrigger_backup_last_success_timestamp_seconds:max[15d]) > 0
          or min by (job, writer) (min_over_time(outrigger_backup_writer_start_timestamp_seconds[15d]))

      - alert: BackupTooOld
        # The second part excuses the gaps of a schedule, such as a weekend.
        expr: >-
          time() - job_writer:outrigger_backup_none_since_timestamp_seconds:15d > 2 * 86400
          unless job_writer:outrigger_backup_none_since_timestamp_seconds:15d
          >= max by (job, writer) (outrigger_backup_expected_timestamp_seconds{type="backup"}
          + ignoring (type, writer) group_left (writer) 0 * outrigger_backup_writer_start_timestamp_seconds)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'Writer {{ $labels.writer }} of {{ $labels.job }} has had no complete backup for two days'
          description: 'GET /api/v1/jobs on its nodes shows the last attempts and their errors.'
          runbook: docs/troubleshooting.md#backuptooold

      - alert: BackupDamaged
        expr: sum by (job, instance) (outrigger_backup_shards) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} backup files are missing or corrupt'
          description: 'Some backups cannot be restored completely. Make a new backup now. The log of {{ $labels.instance }} names the damaged ones.'
          runbook: docs/troubleshooting.md#backupdamaged

      - alert: BackupNotProven
        # 0 means that no test restore has ever succeeded. Only the member that did it knows when, and it may be down.
        expr: >-
          (max by (job) (max_over_time(outrigger_backup_proven_timestamp_seconds[15d])) > 0) < time() - 8 * 86400
          unless max by (job) (max_over_time(outrigger_backup_proven_timestamp_seconds[15d]))
          >= max by (job) (outrigger_backup_expected_timestamp_seconds{type="prove"})
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'No test restore of {{ $labels.job }} has succeeded for eight days'
          description: 'Nobody knows whether its newer backups can be restored. Start a test restore with POST /api/v1/backups/ID/prove.'
          runbook: docs/troubleshooting.md#backupnotproven
