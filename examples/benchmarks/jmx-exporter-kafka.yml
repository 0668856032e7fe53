# Serves the MBeans of the preset kafka, with a label for each key, as the agent does. The most common number of keys comes first.
includeObjectNames: ["kafka.*:*"]
excludeObjectNames: ["kafka.*:name=AvgIdleRatio,*"]
lowercaseOutputName: true
rules:
  - pattern: '^([\w.]+)<([\w-]+)=([^,>]*), ([\w-]+)=([^,>]*), ([\w-]+)=([^,>]*), ([\w-]+)=([^,>]*)><>([\w-]+)'
    name: $1_$10
    labels: {$2: $3, $4: $5, $6: $7, $8: $9}
    cache: false
  - pattern: '^([\w.]+)<([\w-]+)=([^,>]*), ([\w-]+)=([^,>]*), ([\w-]+)=([^,>]*)><>([\w-]+)'
    name: $1_$8
    labels: {$2: $3, $4: $5, $6: $7}
    cache: false
  - pattern: '^([\w.]+)<([\w-]+)=([^,>]*), ([\w-]+)=([^,>]*)><>([\w-]+)'
    name: $1_$6
    labels: {$2: $3, $4: $5}
    cache: false
  - pattern: '^([\w.]+)<([\w-]+)=([^,>]*)><>([\w-]+)'
    name: $1_$4
    labels: {$2: $3}
    cache: false
