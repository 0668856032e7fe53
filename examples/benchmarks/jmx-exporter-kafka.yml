# Rules for a Kafka broker, in the manner of the files that Kafka's operators ship: special cases first, then a family of rules for each
# kind of meter, with one rule for each number of keys. agent.sh gives this file to both agents, and switches "cache" on in a copy.
lowercaseOutputName: true
rules:
  # Fetchers, listeners and the quorum.
  - pattern: 'kafka.server<type=FetcherLagMetrics, name=(.+), clientId=(.+), topic=(.+), partition=(.+)><>Value'
    name: kafka_fetcher_$1
    type: GAUGE
    labels: {fetcher: $2, topic: $3, partition: $4}
    cache: false
  - pattern: 'kafka.server<type=FetcherStats, name=(.+)PerSec, clientId=(.+), brokerHost=(.+), brokerPort=(.+)><>Count'
    name: kafka_fetcher_$1_total
    type: COUNTER
    labels: {fetcher: $2, peer: "$3:$4"}
    cache: false
  - pattern: 'kafka.server<type=socket-server-metrics, clientSoftwareName=(.+), clientSoftwareVersion=(.+), listener=(.+), networkProcessor=(.+)><>connections'
    name: kafka_client_connections
    type: GAUGE
    labels: {software: $1, version: $2, listener: $3, processor: $4}
    cache: false
  - pattern: 'kafka.server<type=(.+)-metrics, listener=(.+), networkProcessor=(.+)><>(.+)-total:'
    name: kafka_$1_$4_total
    type: COUNTER
    labels: {listener: $2, processor: $3}
    cache: false
  - pattern: 'kafka.server<type=(.+)-metrics, listener=(.+), networkProcessor=(.+)><>(.+):'
    name: kafka_$1_$4
    type: GAUGE
    labels: {listener: $2, processor: $3}
    cache: false
  - pattern: 'kafka.server<type=raft-metrics><>current-state: (.+)'
    name: kafka_quorum_state
    type: GAUGE
    labels: {state: $1}
    value: 1
    cache: false
  - pattern: 'kafka.server<type=(raft|raft-channel|broker-metadata)-metrics><>(.+)-total:'
    name: kafka_$1_$2_total
    type: COUNTER
    cache: false
  - pattern: 'kafka.server<type=(raft|raft-channel|broker-metadata)-metrics><>(.+):'
    name: kafka_$1_$2
    type: GAUGE
    cache: false
  - pattern: 'kafka.server<type=(group|share)-coordinator-metrics, (.+)=(.+)><>(.+):'
    name: kafka_$1_coordinator_$4
    type: GAUGE
    labels: {$2: $3}
    cache: false
  - pattern: 'kafka.server<type=(Fetch|Produce|Request), client-id=(.*)><>(.+):'
    name: kafka_quota_$3
    type: GAUGE
    labels: {request: $1, client: $2}
    cache: false
  # Shares of idle time.
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)Percent, (.+)=(.+)><>(?:Value|MeanRate)'
    name: $1_$2_$3_ratio
    type: GAUGE
    labels: {$4: $5}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)Percent><>(?:Value|MeanRate)'
    name: $1_$2_$3_ratio
    type: GAUGE
    cache: false
  # Meters.
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)PerSec, (.+)=(.+), (.+)=(.+)><>Count'
    name: $1_$2_$3_total
    type: COUNTER
    labels: {$4: $5, $6: $7}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)PerSec, (.+)=(.+)><>Count'
    name: $1_$2_$3_total
    type: COUNTER
    labels: {$4: $5}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)PerSec><>Count'
    name: $1_$2_$3_total
    type: COUNTER
    cache: false
  # Gauges.
  - pattern: '(kafka.\w+)<type=(.+), name=(.+), (.+)=(.+), (.+)=(.+), (.+)=(.+)><>Value'
    name: $1_$2_$3
    type: GAUGE
    labels: {$4: $5, $6: $7, $8: $9}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+), (.+)=(.+), (.+)=(.+)><>Value'
    name: $1_$2_$3
    type: GAUGE
    labels: {$4: $5, $6: $7}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+), (.+)=(.+)><>Value'
    name: $1_$2_$3
    type: GAUGE
    labels: {$4: $5}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)><>Value'
    name: $1_$2_$3
    type: GAUGE
    cache: false
  # Histograms and timers.
  - pattern: '(kafka.\w+)<type=(.+), name=(.+), (.+)=(.+), (.+)=(.+)><>Count'
    name: $1_$2_$3_count
    type: COUNTER
    labels: {$4: $5, $6: $7}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+), (.+)=(.+)><>Count'
    name: $1_$2_$3_count
    type: COUNTER
    labels: {$4: $5}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)><>Count'
    name: $1_$2_$3_count
    type: COUNTER
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)Ms, (.+)=(.+), (.+)=(.+)><>(50|95|99)thPercentile'
    name: $1_$2_$3_seconds
    type: GAUGE
    labels: {$4: $5, $6: $7, quantile: 0.$8}
    valueFactor: 0.001
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)Ms, (.+)=(.+)><>(50|95|99)thPercentile'
    name: $1_$2_$3_seconds
    type: GAUGE
    labels: {$4: $5, quantile: 0.$6}
    valueFactor: 0.001
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)Ms><>(50|95|99)thPercentile'
    name: $1_$2_$3_seconds
    type: GAUGE
    labels: {quantile: 0.$4}
    valueFactor: 0.001
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+), (.+)=(.+), (.+)=(.+)><>(\d+)thPercentile'
    name: $1_$2_$3
    type: GAUGE
    labels: {$4: $5, $6: $7, quantile: 0.$8}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+), (.+)=(.+)><>(\d+)thPercentile'
    name: $1_$2_$3
    type: GAUGE
    labels: {$4: $5, quantile: 0.$6}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)><>(\d+)thPercentile'
    name: $1_$2_$3
    type: GAUGE
    labels: {quantile: 0.$4}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+), (.+)=(.+)><>Max'
    name: $1_$2_$3_max
    type: GAUGE
    labels: {$4: $5}
    cache: false
  - pattern: '(kafka.\w+)<type=(.+), name=(.+)><>Max'
    name: $1_$2_$3_max
    type: GAUGE
    cache: false
