# promtool test rules examples/observability/alerts_test.yml
rule_files:
  - alerts.yml
tests:
  # A node that was scraped before is down for more than five minutes. The target of another job is no node.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="n1:8080"}'
        values: '1 0x10'
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '1 _x10'
      - series: 'up{job="db", instance="n2:8080"}'
        values: '1x11'
      - series: 'outrigger_ready{job="db", instance="n2:8080"}'
        values: '1x11'
      - series: 'up{job="other", instance="x:80"}'
        values: '0x11'
    alert_rule_test:
      - eval_time: 5m
        alertname: DataNodeDown
      - eval_time: 7m
        alertname: DataNodeDown
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'critical'}
            exp_annotations:
              summary: 'n1:8080 does not answer'
              description: 'Prometheus has not reached this node for 5 minutes. If its process is gone, start it.'
              runbook: 'docs/troubleshooting.md#datanodedown'
  # All nodes are down.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="n1:8080"}'
        values: '1 0x10'
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '1 _x10'
      - series: 'up{job="db", instance="n2:8080"}'
        values: '1 0x10'
      - series: 'outrigger_ready{job="db", instance="n2:8080"}'
        values: '1 _x10'
    alert_rule_test:
      - eval_time: 7m
        alertname: DataNodeDown
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'critical'}
            exp_annotations:
              summary: 'n1:8080 does not answer'
              description: 'Prometheus has not reached this node for 5 minutes. If its process is gone, start it.'
              runbook: 'docs/troubleshooting.md#datanodedown'
          - exp_labels: {job: 'db', instance: 'n2:8080', severity: 'critical'}
            exp_annotations:
              summary: 'n2:8080 does not answer'
              description: 'Prometheus has not reached this node for 5 minutes. If its process is gone, start it.'
              runbook: 'docs/troubleshooting.md#datanodedown'
  # The only node is down for more than a day.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="n1:8080"}'
        values: '1 0x3000'
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '1 _x3000'
    alert_rule_test:
      - eval_time: 49h
        alertname: DataNodeDown
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'critical'}
            exp_annotations:
              summary: 'n1:8080 does not answer'
              description: 'Prometheus has not reached this node for 5 minutes. If its process is gone, start it.'
              runbook: 'docs/troubleshooting.md#datanodedown'
  # The only pod is taken away half an hour after its backup, and gets no address again.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="10.0.0.1:8080"}'
        values: '1x30 stale'
      - series: 'outrigger_ready{job="db", instance="10.0.0.1:8080"}'
        values: '1x30 stale'
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="10.0.0.1:8080", writer="cluster"}'
        values: '0x30 stale'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="10.0.0.1:8080"}'
        values: '0x30 stale'
    alert_rule_test:
      - eval_time: 40m
        alertname: DataNodeMissing
      - eval_time: 42m
        alertname: DataNodeMissing
        exp_alerts:
          - exp_labels: {job: 'db', nodes: '0', severity: 'critical'}
            exp_annotations:
              summary: 'db has fewer nodes than before: 0'
              description: 'Service discovery no longer lists a node, for example because its pod is Pending. If you removed the node on purpose, silence this alert for four days.'
              runbook: 'docs/troubleshooting.md#datanodemissing'
      - eval_time: 1h
        alertname: DataNodeDown
      - eval_time: 51h
        alertname: DataNodeMissing
        exp_alerts:
          - exp_labels: {job: 'db', nodes: '0', severity: 'critical'}
            exp_annotations:
              summary: 'db has fewer nodes than before: 0'
              description: 'Service discovery no longer lists a node, for example because its pod is Pending. If you removed the node on purpose, silence this alert for four days.'
              runbook: 'docs/troubleshooting.md#datanodemissing'
      - eval_time: 51h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {job: 'db', writer: 'cluster', severity: 'warning'}
            exp_annotations:
              summary: 'Writer cluster of db has had no complete backup for two days'
              description: 'GET /api/v1/jobs on its nodes shows the last attempts and their errors.'
              runbook: 'docs/troubleshooting.md#backuptooold'
  # One of three nodes is removed on purpose, which ends the alert after three days. Another one that is away for an hour has other labels.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="n1:8080"}'
        values: '1x4440'
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '1x4440'
      - series: 'up{job="db", instance="n2:8080"}'
        values: '1x119 stale _x59 1x4260'
      - series: 'outrigger_ready{job="db", instance="n2:8080"}'
        values: '1x119 stale _x59 1x4260'
      - series: 'up{job="db", instance="n3:8080"}'
        values: '1x30 stale'
      - series: 'outrigger_ready{job="db", instance="n3:8080"}'
        values: '1x30 stale'
    alert_rule_test:
      - eval_time: 1h
        alertname: DataNodeMissing
        exp_alerts:
          - exp_labels: {job: 'db', nodes: '2', severity: 'critical'}
            exp_annotations:
              summary: 'db has fewer nodes than before: 2'
              description: 'Service discovery no longer lists a node, for example because its pod is Pending. If you removed the node on purpose, silence this alert for four days.'
              runbook: 'docs/troubleshooting.md#datanodemissing'
      - eval_time: 150m
        alertname: DataNodeMissing
        exp_alerts:
          - exp_labels: {job: 'db', nodes: '1', severity: 'critical'}
            exp_annotations:
              summary: 'db has fewer nodes than before: 1'
              description: 'Service discovery no longer lists a node, for example because its pod is Pending. If you removed the node on purpose, silence this alert for four days.'
              runbook: 'docs/troubleshooting.md#datanodemissing'
      - eval_time: 72h
        alertname: DataNodeMissing
        exp_alerts:
          - exp_labels: {job: 'db', nodes: '2', severity: 'critical'}
            exp_annotations:
              summary: 'db has fewer nodes than before: 2'
              description: 'Service discovery no longer lists a node, for example because its pod is Pending. If you removed the node on purpose, silence this alert for four days.'
              runbook: 'docs/troubleshooting.md#datanodemissing'
      - eval_time: 73h
        alertname: DataNodeMissing
  # A pod comes back under another address after six minutes. Later a third one starts ten minutes before the second has ended.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="10.0.0.1:8080"}'
        values: '1x30 stale'
      - series: 'outrigger_ready{job="db", instance="10.0.0.1:8080"}'
        values: '1x30 stale'
      - series: 'up{job="db", instance="10.0.0.2:8080"}'
        values: '_x37 1x33 stale'
      - series: 'outrigger_ready{job="db", instance="10.0.0.2:8080"}'
        values: '_x37 1x33 stale'
      - series: 'up{job="db", instance="10.0.0.3:8080"}'
        values: '_x60 1x120'
      - series: 'outrigger_ready{job="db", instance="10.0.0.3:8080"}'
        values: '_x60 1x120'
    alert_rule_test:
      - eval_time: 36m
        alertname: DataNodeMissing
      - eval_time: 45m
        alertname: DataNodeMissing
      - eval_time: 85m
        alertname: DataNodeMissing
      - eval_time: 3h
        alertname: DataNodeMissing
  # A node that is down is still a target. The targets of another job are no nodes.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="n1:8080"}'
        values: '1x30 0x60'
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '1x30 stale'
      - series: 'up{job="other", instance="x:80"}'
        values: '1x30 stale'
    alert_rule_test:
      - eval_time: 1h
        alertname: DataNodeMissing
  # A node dies after three minutes of each recovery, and starts again two minutes later.
  - interval: 1m
    input_series:
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '0 0 0 stale _ 0 0 0 stale _ 0 0 0 stale _ 0 0 0'
    alert_rule_test:
      - eval_time: 17m
        alertname: DataNodeNotReady
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'critical'}
            exp_annotations:
              summary: 'n1:8080 runs, but is not ready'
              description: 'It has not been ready for 15 minutes. GET /ready?verbose on this node says why, and what to do.'
              runbook: 'docs/troubleshooting.md#datanodenotready'
  # The only pod is Pending for 25 hours. Then it gets an address, but never answers.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="10.0.0.1:8080"}'
        values: '1x30 stale'
      - series: 'outrigger_ready{job="db", instance="10.0.0.1:8080"}'
        values: '1x30 stale'
      - series: 'up{job="db", instance="10.0.0.2:8080"}'
        values: '_x1530 0x30'
    alert_rule_test:
      - eval_time: 26h
        alertname: DataNodeDown
        exp_alerts:
          - exp_labels: {job: 'db', instance: '10.0.0.2:8080', severity: 'critical'}
            exp_annotations:
              summary: '10.0.0.2:8080 does not answer'
              description: 'Prometheus has not reached this node for 5 minutes. If its process is gone, start it.'
              runbook: 'docs/troubleshooting.md#datanodedown'
  # A node does not become ready. Another one needs ten minutes.
  - interval: 1m
    input_series:
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '0x20'
      - series: 'outrigger_ready{job="db", instance="n2:8080"}'
        values: '0x10 1x10'
    alert_rule_test:
      - eval_time: 14m
        alertname: DataNodeNotReady
      - eval_time: 16m
        alertname: DataNodeNotReady
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'critical'}
            exp_annotations:
              summary: 'n1:8080 runs, but is not ready'
              description: 'It has not been ready for 15 minutes. GET /ready?verbose on this node says why, and what to do.'
              runbook: 'docs/troubleshooting.md#datanodenotready'
  # Three shards are affected. On another node they come back.
  - interval: 1m
    input_series:
      - series: 'outrigger_shards{job="db", instance="n1:8080", status="unavailable"}'
        values: '0 3x10'
      - series: 'outrigger_shards{job="db", instance="n2:8080", status="unavailable"}'
        values: '0 3x3 0x7'
    alert_rule_test:
      - eval_time: 5m
        alertname: ShardsUnavailable
      - eval_time: 7m
        alertname: ShardsUnavailable
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', status: 'unavailable', severity: 'critical'}
            exp_annotations:
              summary: '3 shards on n1:8080 serve no requests'
              description: 'GET /api/v1/status on any node says which members and shards are affected. First start the members that are down.'
              runbook: 'docs/troubleshooting.md#shardsunavailable'
  # Two members of db are gone with all copies of some shards, and for two minutes the last one cannot tell.
  # In cut, one member only fails to reach the others. In moved, the shards are back in time.
  - interval: 1m
    input_series:
      - series: 'outrigger_cluster_missing_shards{job="db", instance="n1:8080"}'
        values: '0 343 343 stale _ 343x5 0x3'
      - series: 'outrigger_cluster_missing_shards{job="db", instance="n2:8080"}'
        values: '0 stale'
      - series: 'outrigger_cluster_missing_shards{job="cut", instance="n1:8080"}'
        values: '0 5x14'
      - series: 'outrigger_cluster_missing_shards{job="cut", instance="n2:8080"}'
        values: '0x15'
      - series: 'outrigger_cluster_missing_shards{job="moved", instance="n1:8080"}'
        values: '0 5x3 0x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: ShardsMissing
      - eval_time: 7m
        alertname: ShardsMissing
        exp_alerts:
          - exp_labels: {job: 'db', severity: 'critical'}
            exp_annotations:
              summary: '343 shards of db are available on no member'
              description: 'GET /api/v1/status on any node says which members are affected, and lists numbered shards. Start the members that are down. If their data is gone, restore it from a backup.'
              runbook: 'docs/troubleshooting.md#shardsmissing'
      - eval_time: 12m
        alertname: ShardsMissing
  # A cluster has too few replicas for more than half an hour. Another node is safe again in time.
  - interval: 1m
    input_series:
      - series: 'outrigger_restart_safe{job="db", instance="n1:8080"}'
        values: '1 0x40'
      - series: 'outrigger_restart_safe{job="db", instance="n2:8080"}'
        values: '1 0x25 1x15'
    alert_rule_test:
      - eval_time: 30m
        alertname: RedundancyLost
      - eval_time: 32m
        alertname: RedundancyLost
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'warning'}
            exp_annotations:
              summary: 'If n1:8080 goes down too, data may be unavailable'
              description: 'Do not restart this node. GET /cluster/restart-safety says which members to bring back first, or which shards lack replicas.'
              runbook: 'docs/troubleshooting.md#redundancylost'
  # A node may have lost its data.
  - interval: 1m
    input_series:
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="backup-replacement", kind="readiness", critical="false"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 16m
        alertname: CheckFailing
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', check: 'backup-replacement', kind: 'readiness', critical: 'false', severity: 'warning'}
            exp_annotations:
              summary: 'The check backup-replacement of n1:8080 fails'
              description: 'The node still serves requests. GET /health/checks/backup-replacement on this node says what is wrong, and what to do.'
              runbook: 'docs/troubleshooting.md#checkfailing'
  # A check that is not critical fails. A degraded one of the host, and a critical one, are no reason.
  - interval: 1m
    input_series:
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="backup-state", kind="readiness", critical="false"}'
        values: '0x20'
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="compaction", kind="readiness", critical="false"}'
        values: '0.5x20'
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="disk", kind="readiness", critical="true"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 14m
        alertname: CheckFailing
      - eval_time: 16m
        alertname: CheckFailing
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', check: 'backup-state', kind: 'readiness', critical: 'false', severity: 'warning'}
            exp_annotations:
              summary: 'The check backup-state of n1:8080 fails'
              description: 'The node still serves requests. GET /health/checks/backup-state on this node says what is wrong, and what to do.'
              runbook: 'docs/troubleshooting.md#checkfailing'
  # A restore would fail on two nodes. On the second, a table does not reopen for a while.
  - interval: 1m
    input_series:
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="backup-tables", kind="readiness", critical="false"}'
        values: '0.5x20'
      - series: 'outrigger_health_status{job="db", instance="n2:8080", check="backup-tables", kind="readiness", critical="false"}'
        values: '0.5x5 0x5 0.5x10'
      - series: 'outrigger_health_status{job="db", instance="n3:8080", check="backup-tables", kind="readiness", critical="false"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 14m
        alertname: CheckFailing
      - eval_time: 16m
        alertname: CheckFailing
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', check: 'backup-tables', kind: 'readiness', critical: 'false', severity: 'warning'}
            exp_annotations:
              summary: 'The check backup-tables of n1:8080 fails'
              description: 'The node still serves requests. GET /health/checks/backup-tables on this node says what is wrong, and what to do.'
              runbook: 'docs/troubleshooting.md#checkfailing'
          - exp_labels: {job: 'db', instance: 'n2:8080', check: 'backup-tables', kind: 'readiness', critical: 'false', severity: 'warning'}
            exp_annotations:
              summary: 'The check backup-tables of n2:8080 fails'
              description: 'The node still serves requests. GET /health/checks/backup-tables on this node says what is wrong, and what to do.'
              runbook: 'docs/troubleshooting.md#checkfailing'
  # The upkeep of backups has stopped on one node. On the other, a new backup replaces a damaged one after ten minutes.
  - interval: 1m
    input_series:
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="backup-upkeep", kind="readiness", critical="false"}'
        values: '0x20'
      - series: 'outrigger_health_status{job="db", instance="n2:8080", check="backup-upkeep", kind="readiness", critical="false"}'
        values: '0x10 1x10'
    alert_rule_test:
      - eval_time: 16m
        alertname: CheckFailing
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', check: 'backup-upkeep', kind: 'readiness', critical: 'false', severity: 'warning'}
            exp_annotations:
              summary: 'The check backup-upkeep of n1:8080 fails'
              description: 'The node still serves requests. GET /health/checks/backup-upkeep on this node says what is wrong, and what to do.'
              runbook: 'docs/troubleshooting.md#checkfailing'
  # Two threads of one node are deadlocked, which raises no second alert. On the other node, the search times out.
  - interval: 1m
    input_series:
      - series: 'outrigger_deadlocked_threads{job="db", instance="n1:8080"}'
        values: '0 2x20'
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="outrigger-deadlock", kind="readiness", critical="false"}'
        values: '1 0.5x20'
      - series: 'outrigger_deadlocked_threads{job="db", instance="n2:8080"}'
        values: '0x21'
      - series: 'outrigger_health_status{job="db", instance="n2:8080", check="outrigger-deadlock", kind="readiness", critical="false"}'
        values: '0.5x21'
    alert_rule_test:
      - eval_time: 1m
        alertname: ThreadsDeadlocked
      - eval_time: 20m
        alertname: CheckFailing
      - eval_time: 2m
        alertname: ThreadsDeadlocked
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'critical'}
            exp_annotations:
              summary: '2 threads of n1:8080 are deadlocked'
              description: 'Requests that need them hang. Save their stacks from GET /health/checks/outrigger-deadlock on this node, and then restart it.'
              runbook: 'docs/troubleshooting.md#threadsdeadlocked'
  # The heap of one node stays full. The other node has not needed a collection since its heap was full once.
  - interval: 1m
    input_series:
      - series: 'outrigger_heap_after_gc_ratio{job="db", instance="n1:8080"}'
        values: '0.4 0.96x20'
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="outrigger-heap", kind="readiness", critical="false"}'
        values: '1 0.5x20'
      - series: 'outrigger_heap_after_gc_ratio{job="db", instance="n2:8080"}'
        values: '0.95x21'
      - series: 'outrigger_health_status{job="db", instance="n2:8080", check="outrigger-heap", kind="readiness", critical="false"}'
        values: '1x21'
      # The check of a third node times out.
      - series: 'outrigger_heap_after_gc_ratio{job="db", instance="n3:8080"}'
        values: '0.6x21'
      - series: 'outrigger_health_status{job="db", instance="n3:8080", check="outrigger-heap", kind="readiness", critical="false"}'
        values: '0.5x21'
    alert_rule_test:
      - eval_time: 2m
        alertname: HeapAlmostFull
      - eval_time: 20m
        alertname: CheckFailing
      - eval_time: 3m
        alertname: HeapAlmostFull
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'warning'}
            exp_annotations:
              summary: 'The heap of n1:8080 is 96% full after garbage collection'
              description: 'The node may soon run out of memory. Before you restart it, POST /admin/histogram lists the classes that fill the heap.'
              runbook: 'docs/troubleshooting.md#heapalmostfull'
  # One node leaks file descriptors. The other has a short peak.
  - interval: 1m
    input_series:
      - series: 'outrigger_file_descriptors_ratio{job="db", instance="n1:8080"}'
        values: '0.5 0.93x20'
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="outrigger-descriptors", kind="readiness", critical="false"}'
        values: '1 0.5x20'
      - series: 'outrigger_file_descriptors_ratio{job="db", instance="n2:8080"}'
        values: '0.5 0.5 0.5 0.95 0.5x17'
      - series: 'outrigger_health_status{job="db", instance="n2:8080", check="outrigger-descriptors", kind="readiness", critical="false"}'
        values: '1 1 1 0.5 1x17'
    alert_rule_test:
      - eval_time: 2m
        alertname: FileDescriptorsAlmostUsed
      - eval_time: 20m
        alertname: CheckFailing
      - eval_time: 3m
        alertname: FileDescriptorsAlmostUsed
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'warning'}
            exp_annotations:
              summary: 'n1:8080 uses 93% of its file descriptors'
              description: 'It may soon be unable to open files and accept connections. Find what it does not close, or raise its limit of open files.'
              runbook: 'docs/troubleshooting.md#filedescriptorsalmostused'
  # The volume of one node stays full. The other node deletes files after three minutes.
  - interval: 1m
    input_series:
      - series: 'outrigger_health_status{job="db", instance="n1:8080", check="outrigger-disk", kind="readiness", critical="false"}'
        values: '1 0.5x20'
      - series: 'outrigger_health_status{job="db", instance="n2:8080", check="outrigger-disk", kind="readiness", critical="false"}'
        values: '0.5x3 1x17'
    alert_rule_test:
      - eval_time: 5m
        alertname: VolumeAlmostFull
      - eval_time: 20m
        alertname: CheckFailing
      - eval_time: 6m
        alertname: VolumeAlmostFull
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', check: 'outrigger-disk', kind: 'readiness', critical: 'false', severity: 'critical'}
            exp_annotations:
              summary: 'A volume of n1:8080 is almost full, or does not answer'
              description: 'GET /health/checks/outrigger-disk on this node names the path. Free space on the volume, or enlarge it.'
              runbook: 'docs/troubleshooting.md#volumealmostfull'
  # One source of metrics fails in each scrape, and another one once.
  - interval: 1m
    input_series:
      - series: 'outrigger_scrape_errors_total{job="db", instance="n1:8080", source="jmx"}'
        values: '0+4x20'
      - series: 'outrigger_scrape_errors_total{job="db", instance="n1:8080", source="store"}'
        values: '0 1x19'
    alert_rule_test:
      - eval_time: 14m
        alertname: MetricsLost
      - eval_time: 17m
        alertname: MetricsLost
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', source: 'jmx', severity: 'warning'}
            exp_annotations:
              summary: 'Metrics of the source jmx on n1:8080 are missing'
              description: 'Dashboards and alerts do not see them. The log of this node names what throws or hangs.'
              runbook: 'docs/troubleshooting.md#metricslost'
  # A certificate is valid for another ten days, another one for twenty.
  - interval: 1m
    input_series:
      - series: 'outrigger_certificate_remaining_seconds{job="db", instance="n1:8080"}'
        values: '864000x10'
      - series: 'outrigger_certificate_remaining_seconds{job="db", instance="n2:8080"}'
        values: '1728000x10'
    alert_rule_test:
      - eval_time: 4m
        alertname: CertificateExpires
      - eval_time: 6m
        alertname: CertificateExpires
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'warning'}
            exp_annotations:
              summary: 'The certificate of n1:8080 expires in 10d 0h 0m 0s'
              description: 'Replace the certificate and key files. The node reads them without a restart.'
              runbook: 'docs/troubleshooting.md#certificateexpires'
  # The time starts at 0. The last backup of a cluster was at 0, that of another one after two days. One member of it has made none.
  - interval: 1m
    input_series:
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n1:8080", writer="cluster"}'
        values: '0x3600'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n1:8080"}'
        values: '0x3600'
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="good", instance="g1", writer="cluster"}'
        values: '0x3600'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="good", instance="g1"}'
        values: '0x3600'
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="good", instance="g2", writer="cluster"}'
        values: '0x3541'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="good", instance="g2"}'
        values: '0x2820 172800x720'
    alert_rule_test:
      - eval_time: 48h
        alertname: BackupTooOld
      - eval_time: 50h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {job: 'db', writer: 'cluster', severity: 'warning'}
            exp_annotations:
              summary: 'Writer cluster of db has had no complete backup for two days'
              description: 'GET /api/v1/jobs on its nodes shows the last attempts and their errors.'
              runbook: 'docs/troubleshooting.md#backuptooold'
  # Backups on weekdays, from Friday at 02:00 on. The weekend is no reason for an alert; the backup of Monday fails, and has a day to succeed.
  - interval: 5m
    input_series:
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n1:8080", writer="cluster"}'
        values: '0x1200'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n1:8080"}'
        values: '60x1200'
      - series: 'outrigger_backup_expected_timestamp_seconds{job="db", instance="n1:8080", type="backup"}'
        values: '-86400x287 0x863 259200x48'
    alert_rule_test:
      - eval_time: 71h
        alertname: BackupTooOld
      - eval_time: 95h
        alertname: BackupTooOld
      - eval_time: 98h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {job: 'db', writer: 'cluster', severity: 'warning'}
            exp_annotations:
              summary: 'Writer cluster of db has had no complete backup for two days'
              description: 'GET /api/v1/jobs on its nodes shows the last attempts and their errors.'
              runbook: 'docs/troubleshooting.md#backuptooold'
  # The member that made the last backup is down an hour later.
  - interval: 5m
    input_series:
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n1:8080", writer="cluster"}'
        values: '0x575 0x11 _x600'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n1:8080"}'
        values: '0x575 172800x11 _x600'
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n2:8080", writer="cluster"}'
        values: '0x1200'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n2:8080"}'
        values: '0x1200'
    alert_rule_test:
      - eval_time: 52h
        alertname: BackupTooOld
      - eval_time: 98h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {job: 'db', writer: 'cluster', severity: 'warning'}
            exp_annotations:
              summary: 'Writer cluster of db has had no complete backup for two days'
              description: 'GET /api/v1/jobs on its nodes shows the last attempts and their errors.'
              runbook: 'docs/troubleshooting.md#backuptooold'
  # Each writer of a job counts for itself.
  - interval: 5m
    input_series:
      # A cluster in which one member has made a backup.
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="c1", writer="cluster"}'
        values: '0x612'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="c1"}'
        values: '0x287 86400x324'
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="c2", writer="cluster"}'
        values: '0x612'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="c2"}'
        values: '0x612'
      # A node that starts after two days, and one whose first weekly backup is not due yet.
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n1", writer="new"}'
        values: '_x576 172800x36'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n1"}'
        values: '_x576 0x36'
      - series: 'outrigger_backup_expected_timestamp_seconds{job="db", instance="n1", type="backup"}'
        values: '_x576 50000x36'
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n2", writer="weekly"}'
        values: '0x612'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n2"}'
        values: '0x612'
      - series: 'outrigger_backup_expected_timestamp_seconds{job="db", instance="n2", type="backup"}'
        values: '-86400x612'
      # A node that is gone, one that is paused, and one without a schedule that restarts.
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n3", writer="dead"}'
        values: '0x12 stale'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n3"}'
        values: '60x12 stale _x562 172800x36'
      - series: 'outrigger_backup_expected_timestamp_seconds{job="db", instance="n3", type="backup"}'
        values: '0x12 stale'
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n4", writer="paused"}'
        values: '0x612'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n4"}'
        values: '60x612'
      - series: 'outrigger_backup_expected_timestamp_seconds{job="db", instance="n4", type="backup"}'
        values: '-86400x287 0x287 86400x36'
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n5", writer="unscheduled"}'
        values: '0x287 86400x324'
      - series: 'outrigger_backup_last_success_timestamp_seconds{job="db", instance="n5"}'
        values: '0x612'
      # Another node gets the address of the one that is gone.
      - series: 'outrigger_backup_writer_start_timestamp_seconds{job="db", instance="n3", writer="heir"}'
        values: '_x576 172800x36'
    alert_rule_test:
      - eval_time: 48h
        alertname: BackupTooOld
      - eval_time: 50h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {job: 'db', writer: 'dead', severity: 'warning'}
            exp_annotations:
              summary: 'Writer dead of db has had no complete backup for two days'
              description: 'GET /api/v1/jobs on its nodes shows the last attempts and their errors.'
              runbook: 'docs/troubleshooting.md#backuptooold'
          - exp_labels: {job: 'db', writer: 'paused', severity: 'warning'}
            exp_annotations:
              summary: 'Writer paused of db has had no complete backup for two days'
              description: 'GET /api/v1/jobs on its nodes shows the last attempts and their errors.'
              runbook: 'docs/troubleshooting.md#backuptooold'
          - exp_labels: {job: 'db', writer: 'unscheduled', severity: 'warning'}
            exp_annotations:
              summary: 'Writer unscheduled of db has had no complete backup for two days'
              description: 'GET /api/v1/jobs on its nodes shows the last attempts and their errors.'
              runbook: 'docs/troubleshooting.md#backuptooold'
  # A verification has found two corrupt files and a missing one.
  - interval: 1m
    input_series:
      - series: 'outrigger_backup_shards{job="db", instance="n1:8080", state="corrupt"}'
        values: '0 2x5'
      - series: 'outrigger_backup_shards{job="db", instance="n1:8080", state="missing"}'
        values: '0 1x5'
      - series: 'outrigger_backup_shards{job="db", instance="n2:8080", state="missing"}'
        values: '0x6'
    alert_rule_test:
      - eval_time: 1m
        alertname: BackupDamaged
      - eval_time: 3m
        alertname: BackupDamaged
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'warning'}
            exp_annotations:
              summary: '3 backup files are missing or corrupt'
              description: 'Some backups cannot be restored completely. Make a new backup now. The log of n1:8080 names the damaged ones.'
              runbook: 'docs/troubleshooting.md#backupdamaged'
  # The last test restore was after one hour, by a member that is down since. Another cluster has never run one.
  - interval: 1h
    input_series:
      - series: 'outrigger_backup_proven_timestamp_seconds{job="db", instance="n1:8080"}'
        values: '3600x2 _x200'
      - series: 'outrigger_backup_proven_timestamp_seconds{job="db", instance="n2:8080"}'
        values: '0x200'
      - series: 'outrigger_backup_proven_timestamp_seconds{job="other", instance="o1"}'
        values: '0x200'
    alert_rule_test:
      - eval_time: 193h
        alertname: BackupNotProven
      - eval_time: 195h
        alertname: BackupNotProven
        exp_alerts:
          - exp_labels: {job: 'db', severity: 'warning'}
            exp_annotations:
              summary: 'No test restore of db has succeeded for eight days'
              description: 'Nobody knows whether its newer backups can be restored. Start a test restore with POST /api/v1/backups/ID/prove.'
              runbook: 'docs/troubleshooting.md#backupnotproven'
  # Three nodes restart one after another, each in three minutes.
  - interval: 1m
    input_series:
      - series: 'up{job="db", instance="n1:8080"}'
        values: '1x1 0x2 1x14'
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '1x1 _x2 0 1x13'
      - series: 'outrigger_shards{job="db", instance="n1:8080", status="unavailable"}'
        values: '0x1 _x2 4 0x13'
      - series: 'outrigger_restart_safe{job="db", instance="n1:8080"}'
        values: '1 1 _ _ _ 0 1 0 0 0 0 1 0 0 0 0 1 1 1'
      - series: 'up{job="db", instance="n2:8080"}'
        values: '1x6 0x2 1x9'
      - series: 'outrigger_ready{job="db", instance="n2:8080"}'
        values: '1x6 _x2 0 1x8'
      - series: 'outrigger_shards{job="db", instance="n2:8080", status="unavailable"}'
        values: '0x6 _x2 4 0x8'
      - series: 'outrigger_restart_safe{job="db", instance="n2:8080"}'
        values: '1 1 0 0 0 0 1 _ _ _ 0 1 0 0 0 0 1 1 1'
      - series: 'up{job="db", instance="n3:8080"}'
        values: '1x11 0x2 1x4'
      - series: 'outrigger_ready{job="db", instance="n3:8080"}'
        values: '1x11 _x2 0 1x3'
      - series: 'outrigger_shards{job="db", instance="n3:8080", status="unavailable"}'
        values: '0x11 _x2 4 0x3'
      - series: 'outrigger_restart_safe{job="db", instance="n3:8080"}'
        values: '1 1 0 0 0 0 1 0 0 0 0 1 _ _ _ 0 1 1 1'
    alert_rule_test:
      - eval_time: 5m
        alertname: DataNodeDown
      - eval_time: 10m
        alertname: DataNodeDown
      - eval_time: 15m
        alertname: DataNodeDown
      - eval_time: 18m
        alertname: DataNodeDown
      - eval_time: 5m
        alertname: DataNodeNotReady
      - eval_time: 10m
        alertname: DataNodeNotReady
      - eval_time: 15m
        alertname: DataNodeNotReady
      - eval_time: 18m
        alertname: DataNodeNotReady
      - eval_time: 5m
        alertname: ShardsUnavailable
      - eval_time: 10m
        alertname: ShardsUnavailable
      - eval_time: 15m
        alertname: ShardsUnavailable
      - eval_time: 18m
        alertname: ShardsUnavailable
      - eval_time: 5m
        alertname: RedundancyLost
      - eval_time: 10m
        alertname: RedundancyLost
      - eval_time: 15m
        alertname: RedundancyLost
      - eval_time: 18m
        alertname: RedundancyLost
  # n1 is ready and refuses traffic, n2 is still starting, and n3 refuses traffic for only three minutes.
  - interval: 1m
    input_series:
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '1x10'
      - series: 'outrigger_takes_traffic{job="db", instance="n1:8080"}'
        values: '1 0x9'
      - series: 'outrigger_ready{job="db", instance="n2:8080"}'
        values: '0x10'
      - series: 'outrigger_takes_traffic{job="db", instance="n2:8080"}'
        values: '0x10'
      - series: 'outrigger_ready{job="db", instance="n3:8080"}'
        values: '1x10'
      - series: 'outrigger_takes_traffic{job="db", instance="n3:8080"}'
        values: '1 0 0 0 1x6'
    alert_rule_test:
      - eval_time: 5m
        alertname: DataNodeRefusesTraffic
      - eval_time: 6m
        alertname: DataNodeRefusesTraffic
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'critical'}
            exp_annotations:
              summary: 'n1:8080 is ready, but refuses traffic'
              description: '/health/quick has answered 503 for 5 minutes, so load balancers avoid this node. GET /?verbose on it says why.'
              runbook: 'docs/troubleshooting.md#datanoderefusestraffic'
  # A recovery that advances for two hours raises nothing: not on the unready node, on the one that refuses traffic, or on the one that waits for them.
  # An operator restarts the first one three times at the beginning.
  - interval: 1m
    input_series:
      - series: 'outrigger_ready{job="db", instance="n1:8080"}'
        values: '0x120'
      - series: 'outrigger_waits_for_recovery{job="db", instance="n1:8080"}'
        values: '1x120'
      - series: 'outrigger_http_requests_total{job="db", instance="n1:8080", route="/metrics"}'
        values: '500 2 1 2 1 2 1+1x114'
      - series: 'outrigger_shards{job="db", instance="n1:8080", status="unavailable"}'
        values: '3x120'
      - series: 'outrigger_shards_recovering{job="db", instance="n1:8080"}'
        values: '3x120'
      - series: 'outrigger_shard_recovery_stalled_seconds{job="db", instance="n1:8080"}'
        values: '899x120'
      - series: 'outrigger_ready{job="db", instance="n2:8080"}'
        values: '1x120'
      - series: 'outrigger_takes_traffic{job="db", instance="n2:8080"}'
        values: '0x120'
      - series: 'outrigger_waits_for_recovery{job="db", instance="n2:8080"}'
        values: '1x120'
      - series: 'outrigger_restart_safe{job="db", instance="n3:8080"}'
        values: '0x120'
    promql_expr_test:
      - expr: last_over_time(ALERTS{alertname!="DataNodeMissing"}[2h])
        eval_time: 2h
        exp_samples: []
  # A recovery hides no other fault: an unavailable shard beside it, or a stall.
  - interval: 1m
    input_series:
      - series: 'outrigger_shards{job="db", instance="n1:8080", status="unavailable"}'
        values: '3x60'
      - series: 'outrigger_shards_recovering{job="db", instance="n1:8080"}'
        values: '1x60'
      - series: 'outrigger_shard_recovery_stalled_seconds{job="db", instance="n1:8080"}'
        values: '0+60x60'
    alert_rule_test:
      - eval_time: 6m
        alertname: ShardsUnavailable
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', status: 'unavailable', severity: 'critical'}
            exp_annotations:
              summary: '2 shards on n1:8080 serve no requests'
              description: 'GET /api/v1/status on any node says which members and shards are affected. First start the members that are down.'
              runbook: 'docs/troubleshooting.md#shardsunavailable'
      - eval_time: 14m
        alertname: ShardRecoveryStalled
      - eval_time: 15m
        alertname: ShardRecoveryStalled
        exp_alerts:
          - exp_labels: {job: 'db', instance: 'n1:8080', severity: 'critical'}
            exp_annotations:
              summary: 'The recovery of a shard on n1:8080 has stalled'
              description: 'It has made no progress for 15 minutes, or the node keeps restarting. GET /?verbose on this node names the shard.'
              runbook: 'docs/troubleshooting.md#shardrecoverystalled'
  # The process of n1 dies in its recovery every ten minutes, and that of n2 every hour.
  - interval: 5m
    input_series:
      - series: 'outrigger_shards_recovering{job="db", instance="n1:8080"}'
        values: '1x14'
      - series: 'outrigger_http_requests_total{job="db", instance="n1:8080", route="/metrics"}'
        values: '1 2 1 2 1 2 1 2 1 2 1 2 1 2 1'
      - series: 'outrigger_shards_recovering{job="db", instance="n2:8080"}'
        values: '1x47'
      - series: 'outrigger_http_requests_total{job="db", instance="n2:8080", route="/metrics"}'
        values: '1+1x11 1+1x11 1+1x11 1+1x11'
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="ShardRecoveryStalled"})
        eval_time: 1h
        exp_samples:
          - {labels: '{instance="n1:8080"}', value: 1}
      - expr: count by (instance) (ALERTS{alertname="ShardRecoveryStalled"})
        eval_time: 3h30m
        exp_samples:
          - {labels: '{instance="n2:8080"}', value: 1}
  # Brief recoveries elsewhere do not hide a lack of replicas.
  - interval: 5m
    input_series:
      - series: 'outrigger_restart_safe{job="db", instance="n1:8080"}'
        values: '0x8'
      - series: 'outrigger_shards_recovering{job="db", instance="n2:8080"}'
        values: '0 1 0 0 0 1 0 0 0'
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="RedundancyLost", alertstate="firing"})
        eval_time: 31m
        exp_samples:
          - {labels: '{instance="n1:8080"}', value: 1}
