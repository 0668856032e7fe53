openapi: "3.1.0"
info:
  title: "Outrigger ops sidecar"
  version: "0.8.0"
tags:
  - name: documentation
  - name: health
  - name: metrics
  - name: cluster
  - name: diagnostics
  - name: status
  - name: secrets
  - name: backups
  - name: jobs
paths:
  /:
    get:
      operationId: get_root
      summary: "Answers as long as the process runs, and lists the routes"
      tags:
        - documentation
      parameters:
        - name: verbose
          in: query
          description: "Returns the status of the node and its cluster as text, with advice on what to do."
          schema:
            type: string
      responses:
        "200":
          description: "The node and its routes; HTML for browsers, and text with verbose."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Root"
            text/html:
              schema:
                type: string
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  "/page/{file}":
    get:
      operationId: get_page_file
      summary: "The files of the status page"
      tags:
        - documentation
      parameters:
        - name: file
          in: path
          required: true
          schema:
            type: string
      responses:
        "200":
          description: "The file."
          content:
            text/javascript:
              schema:
                type: string
            text/css:
              schema:
                type: string
            "image/svg+xml":
              schema:
                type: string
        "404":
          description: "The page has no such file."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /ping:
    get:
      operationId: get_ping
      summary: "Returns pong"
      tags:
        - health
      responses:
        "200":
          description: "The process answers."
          content:
            text/plain:
              schema:
                type: string
                enum:
                  - pong
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /healthz:
    get:
      operationId: get_healthz
      summary: "Returns ok as long as the process runs"
      tags:
        - health
      responses:
        "200":
          description: "The process answers."
          content:
            text/plain:
              schema:
                type: string
                enum:
                  - ok
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /health/quick:
    get:
      operationId: get_health_quick
      summary: "Should traffic go to this node rather than to another?"
      tags:
        - health
      parameters:
        - name: drain
          in: query
          description: "Returns 404 instead of 503 if draining is the only reason, for HAProxy's disable-on-404."
          schema:
            type: string
            enum:
              - "404"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) until the probe's result changes or the node drains. A request with only or exclude never waits."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the last response, for Prefer: wait."
          schema:
            type: string
      responses:
        "200":
          description: "Traffic should go to this node."
          content:
            text/plain:
              schema:
                type: string
                enum:
                  - OK
        "304":
          description: "The health has not changed during the wait."
        "404":
          description: "With drain=404: the node drains."
          content:
            text/plain:
              schema:
                type: string
                enum:
                  - UNAVAILABLE
        "503":
          description: "Traffic should go to another node. This does not mean that a restart helps."
          content:
            text/plain:
              schema:
                type: string
                enum:
                  - UNAVAILABLE
                  - "UNAVAILABLE: maintenance"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /health:
    get:
      operationId: get_health
      summary: "Liveness, with the full report"
      tags:
        - health
      parameters:
        - name: shards
          in: query
          description: "Omits the list of shards, which takes about 100 bytes per shard."
          schema:
            type: string
            enum:
              - "false"
        - name: shard_status
          in: query
          description: "Lists only shards with this status."
          schema:
            type: string
            enum:
              - healthy
              - degraded
              - unavailable
        - name: shard_condition
          in: query
          description: "Lists only shards in this condition. Each shard is in exactly one: unavailable (and not recovering), recovering, degraded, leaderless (and otherwise healthy) or healthy."
          schema:
            type: string
            enum:
              - unavailable
              - recovering
              - degraded
              - leaderless
              - healthy
        - name: limit
          in: query
          description: "The maximum number of shards. A page of up to 1000 is also served if the whole list is too long."
          schema:
            type: integer
            minimum: 0
            maximum: 2147483647
        - name: after
          in: query
          description: "Lists only shards with a higher id."
          schema:
            type: integer
            minimum: -1
            maximum: 2147483647
        - name: only
          in: query
          description: "Ignores all other checks. Gates and shards still count."
          schema:
            type: array
            items:
              type: string
        - name: exclude
          in: query
          description: "Ignores these checks."
          schema:
            type: array
            items:
              type: string
        - name: verbose
          in: query
          description: "Returns one line of text for each check, like the Kubernetes API server."
          schema:
            type: string
        - name: degraded
          in: query
          description: "Returns 429 instead of 200 if the node is degraded, as Consul expects."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) until the probe's result changes or the node drains. A request with only or exclude never waits."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the last response, for Prefer: wait."
          schema:
            type: string
      responses:
        "200":
          description: "The process is live."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        "304":
          description: "The health has not changed during the wait."
        "400":
          description: "shard_status, shard_condition, limit or after is invalid."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "A check in ?only= does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "429":
          description: "With degraded=429: the node is degraded."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        "503":
          description: "A critical liveness check failed and no backup or restore excuses it, or the checks have not run for a minute."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /livez:
    get:
      operationId: get_livez
      summary: "Liveness, with the full report"
      tags:
        - health
      parameters:
        - name: shards
          in: query
          description: "Omits the list of shards, which takes about 100 bytes per shard."
          schema:
            type: string
            enum:
              - "false"
        - name: shard_status
          in: query
          description: "Lists only shards with this status."
          schema:
            type: string
            enum:
              - healthy
              - degraded
              - unavailable
        - name: shard_condition
          in: query
          description: "Lists only shards in this condition. Each shard is in exactly one: unavailable (and not recovering), recovering, degraded, leaderless (and otherwise healthy) or healthy."
          schema:
            type: string
            enum:
              - unavailable
              - recovering
              - degraded
              - leaderless
              - healthy
        - name: limit
          in: query
          description: "The maximum number of shards. A page of up to 1000 is also served if the whole list is too long."
          schema:
            type: integer
            minimum: 0
            maximum: 2147483647
        - name: after
          in: query
          description: "Lists only shards with a higher id."
          schema:
            type: integer
            minimum: -1
            maximum: 2147483647
        - name: only
          in: query
          description: "Ignores all other checks. Gates and shards still count."
          schema:
            type: array
            items:
              type: string
        - name: exclude
          in: query
          description: "Ignores these checks."
          schema:
            type: array
            items:
              type: string
        - name: verbose
          in: query
          description: "Returns one line of text for each check, like the Kubernetes API server."
          schema:
            type: string
        - name: degraded
          in: query
          description: "Returns 429 instead of 200 if the node is degraded, as Consul expects."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) until the probe's result changes or the node drains. A request with only or exclude never waits."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the last response, for Prefer: wait."
          schema:
            type: string
      responses:
        "200":
          description: "The process is live."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        "304":
          description: "The health has not changed during the wait."
        "400":
          description: "shard_status, shard_condition, limit or after is invalid."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "A check in ?only= does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "429":
          description: "With degraded=429: the node is degraded."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        "503":
          description: "A critical liveness check failed and no backup or restore excuses it, or the checks have not run for a minute."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /ready:
    get:
      operationId: get_ready
      summary: "Readiness, with its reasons"
      tags:
        - health
      parameters:
        - name: drain
          in: query
          description: "Returns 404 instead of 503 if draining is the only reason, for HAProxy's disable-on-404."
          schema:
            type: string
            enum:
              - "404"
        - name: only
          in: query
          description: "Ignores all other checks. Gates and shards still count."
          schema:
            type: array
            items:
              type: string
        - name: exclude
          in: query
          description: "Ignores these checks."
          schema:
            type: array
            items:
              type: string
        - name: verbose
          in: query
          description: "Returns one line of text for each check, like the Kubernetes API server."
          schema:
            type: string
        - name: degraded
          in: query
          description: "Returns 429 instead of 200 if the node is degraded, as Consul expects."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) until the probe's result changes or the node drains. A request with only or exclude never waits."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the last response, for Prefer: wait."
          schema:
            type: string
      responses:
        "200":
          description: "The node is ready."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        "304":
          description: "The health has not changed during the wait."
        "404":
          description: "The node drains (with drain=404), or a check in ?only= does not exist."
          content:
            application/json:
              schema:
                anyOf:
                  - "$ref": "#/components/schemas/Readiness"
                  - "$ref": "#/components/schemas/Problem"
            text/plain:
              schema:
                type: string
        "429":
          description: "With degraded=429: the node is degraded."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        "503":
          description: "The node is not ready. The response has the reasons."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /readyz:
    get:
      operationId: get_readyz
      summary: "Readiness, with its reasons"
      tags:
        - health
      parameters:
        - name: drain
          in: query
          description: "Returns 404 instead of 503 if draining is the only reason, for HAProxy's disable-on-404."
          schema:
            type: string
            enum:
              - "404"
        - name: only
          in: query
          description: "Ignores all other checks. Gates and shards still count."
          schema:
            type: array
            items:
              type: string
        - name: exclude
          in: query
          description: "Ignores these checks."
          schema:
            type: array
            items:
              type: string
        - name: verbose
          in: query
          description: "Returns one line of text for each check, like the Kubernetes API server."
          schema:
            type: string
        - name: degraded
          in: query
          description: "Returns 429 instead of 200 if the node is degraded, as Consul expects."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) until the probe's result changes or the node drains. A request with only or exclude never waits."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the last response, for Prefer: wait."
          schema:
            type: string
      responses:
        "200":
          description: "The node is ready."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        "304":
          description: "The health has not changed during the wait."
        "404":
          description: "The node drains (with drain=404), or a check in ?only= does not exist."
          content:
            application/json:
              schema:
                anyOf:
                  - "$ref": "#/components/schemas/Readiness"
                  - "$ref": "#/components/schemas/Problem"
            text/plain:
              schema:
                type: string
        "429":
          description: "With degraded=429: the node is degraded."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        "503":
          description: "The node is not ready. The response has the reasons."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /startup:
    get:
      operationId: get_startup
      summary: "Has the node started?"
      description: "The node has started when every gate has been open once. Maintenance has no effect here."
      tags:
        - health
      parameters:
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) until the probe's result changes or the node drains. A request with only or exclude never waits."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the last response, for Prefer: wait."
          schema:
            type: string
      responses:
        "200":
          description: "The node has started."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Startup"
        "304":
          description: "The health has not changed during the wait."
        "503":
          description: "The node is starting."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Startup"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  "/health/checks/{name}":
    get:
      operationId: get_health_checks_name
      summary: "One check"
      tags:
        - health
      parameters:
        - name: name
          in: path
          required: true
          schema:
            type: string
      responses:
        "200":
          description: "The check passes. For /livez, it may also have no result yet, or be excused while a backup or restore blocks the engine."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        "404":
          description: "The check does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The check does not pass."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  "/livez/{name}":
    get:
      operationId: get_livez_name
      summary: "One liveness check"
      tags:
        - health
      parameters:
        - name: name
          in: path
          required: true
          schema:
            type: string
      responses:
        "200":
          description: "The check passes. For /livez, it may also have no result yet, or be excused while a backup or restore blocks the engine."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        "404":
          description: "The check does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The check does not pass."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  "/readyz/{name}":
    get:
      operationId: get_readyz_name
      summary: "One check"
      tags:
        - health
      parameters:
        - name: name
          in: path
          required: true
          schema:
            type: string
      responses:
        "200":
          description: "The check passes. For /livez, it may also have no result yet, or be excused while a backup or restore blocks the engine."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        "404":
          description: "The check does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The check does not pass."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  /metrics:
    get:
      operationId: get_metrics
      summary: "Metrics for Prometheus, as text or OpenMetrics"
      tags:
        - metrics
      parameters:
        - name: "name[]"
          in: query
          description: "Returns only these metrics."
          schema:
            type: array
            items:
              type: string
        - name: X-Prometheus-Scrape-Timeout-Seconds
          in: header
          description: "The timeout of the scrape in seconds."
          schema:
            type: number
      responses:
        "200":
          description: "The metrics, in the format that Accept prefers."
          content:
            text/plain:
              schema:
                type: string
            application/openmetrics-text:
              schema:
                type: string
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "503":
          description: "The metrics could not be written in time, or there are too many scrapes."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /health/cluster:
    get:
      operationId: get_health_cluster
      summary: "Whether dependencies and peers are reachable"
      tags:
        - health
      responses:
        "200":
          description: "The latest result for each dependency and peer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Connectivity"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /cluster/members:
    get:
      operationId: get_cluster_members
      summary: "The members of the cluster"
      tags:
        - cluster
      responses:
        "200":
          description: "The members."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Members"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "503":
          description: "The call to the host has failed, or has taken longer than 3 seconds. This changes no probe."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /cluster/leader:
    get:
      operationId: get_cluster_leader
      summary: "The leader of the cluster"
      tags:
        - cluster
      responses:
        "200":
          description: "The leader."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Leader"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "503":
          description: "The call to the host has failed, or has taken longer than 3 seconds. This changes no probe."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /cluster/shards:
    get:
      operationId: get_cluster_shards
      summary: "The shards of one type, by member"
      tags:
        - cluster
      parameters:
        - name: type
          in: query
          description: "The type of shards."
          required: true
          schema:
            type: string
      responses:
        "200":
          description: "The shards by member."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Regions"
        "400":
          description: "The parameter type is missing."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The type of shards is unknown."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The call to the host has failed, or has taken longer than 3 seconds. This changes no probe."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /cluster/restart-safety:
    get:
      operationId: get_cluster_restart_safety
      summary: "Whether it is safe to stop this node now"
      description: "A safe result is not a reservation: two nodes can both report it although only one of them may stop."
      tags:
        - cluster
      parameters:
        - name: shards
          in: query
          description: "Adds the leader and the replica counts of up to 200 shards with these ids, such as 0,1,7."
          schema:
            type: string
      responses:
        "200":
          description: "It is safe to stop this node."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/RestartSafety"
        "400":
          description: "The parameter shards is malformed, or has too many ids."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "503":
          description: "It is not safe to stop this node, or the call to the host timed out or failed."
          content:
            application/json:
              schema:
                anyOf:
                  - "$ref": "#/components/schemas/RestartSafety"
                  - "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /cluster/leave:
    post:
      operationId: post_cluster_leave
      summary: "Takes this node out of the cluster"
      description: "Drains this node and then removes it from the cluster, without waiting for the removal. The node does not become ready again, but the sidecar runs until the host closes it. The removal waits while a job has closed the engine. If the removal fails, the status shows the lifecycle leave_failed, and the request can be sent again."
      tags:
        - cluster
      parameters:
        - name: force
          in: query
          description: "Ignores all risks of /cluster/restart-safety."
          schema:
            type: string
            enum:
              - "true"
      responses:
        "200":
          description: "The node is leaving, or has left."
          content:
            application/json:
              schema:
                type: object
                properties:
                  status:
                    type: string
                    enum:
                      - leaving
                required:
                  - status
        "400":
          description: "The request asks for a dry run, which this route does not have."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "409":
          description: "There is a restart risk, or this node has not started, or has the only copy of a shard. Such a shard does not stop the request if it is movable, or if the host hands it over to another member."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The call to the host has failed, or has taken longer than 3 seconds. This changes no probe."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /cluster/down:
    post:
      operationId: post_cluster_down
      summary: "Declares another member dead"
      tags:
        - cluster
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                address:
                  description: "The member to declare dead, as /cluster/members lists it."
                  type: string
                  pattern: "^[!-~]{1,255}$"
              required:
                - address
      responses:
        "200":
          description: "The member is marked as down."
          content:
            application/json:
              schema:
                type: object
                properties:
                  downed:
                    description: "The address of the member that was declared dead."
                    type: string
                required:
                  - downed
        "400":
          description: "The body is malformed, or has no address."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The member is unknown, or already down."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The address is that of this node."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The call to the host has failed, or has taken longer than 3 seconds. This changes no probe."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /cluster/summary:
    get:
      operationId: get_cluster_summary
      summary: "The health and the shards of this member, for other members"
      description: "The members of a cluster call this route. Its fields may change with each version."
      tags:
        - cluster
      parameters:
        - name: If-None-Match
          in: header
          description: "The ETag of the last response."
          schema:
            type: string
      responses:
        "200":
          description: "The summary."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/MemberSummary"
        "304":
          description: "The summary has not changed."
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "503":
          description: "No recent summary is available."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /admin/clients:
    get:
      operationId: get_admin_clients
      summary: "The clients of this sidecar"
      tags:
        - diagnostics
      responses:
        "200":
          description: "The last 256 clients, the most recent first."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Clients"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  "/admin/clients/{id}":
    get:
      operationId: get_admin_clients_id
      summary: "One client, with statistics for each route"
      tags:
        - diagnostics
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
      responses:
        "200":
          description: "The client, with its statistics for each route."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/ClientByRoute"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The client is unknown."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /admin/threads:
    get:
      operationId: get_admin_threads
      summary: "The threads of the process, deadlocks first"
      description: "Taking the dump briefly stops the process. Virtual threads are not included."
      tags:
        - diagnostics
      responses:
        "200":
          description: "The threads, deadlocks first."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Threads"
            text/plain:
              schema:
                type: string
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /admin/evidence:
    get:
      operationId: get_admin_evidence
      summary: "Shows the threads and checks that were stored when this node last failed"
      description: "A node with a run file stores evidence whenever it begins to fail liveness or finds a deadlock. Failures less than an hour apart are one incident. Of the last 3 incidents, the node keeps the latest failure of the first process and of the last."
      tags:
        - diagnostics
      responses:
        "200":
          description: "The stored evidence, newest first."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/StoredEvidence"
            text/plain:
              schema:
                type: string
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /admin/transitions:
    get:
      operationId: get_admin_transitions
      summary: "The latest changes of health, with their causes"
      tags:
        - diagnostics
      responses:
        "200":
          description: "The last 64 changes of health, oldest first."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Transitions"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /admin/jfr:
    post:
      operationId: post_admin_jfr
      summary: "Records the process with Java Flight Recorder; a search for GC roots pauses it"
      description: "The recording is limited to 256 MiB. It omits environment variables, system properties, command lines and the messages of exceptions, because they often contain secrets. With gc_roots, its end pauses the process for a full garbage collection and a search of up to 10 seconds. Probes get no answer during the pause."
      tags:
        - diagnostics
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                seconds:
                  description: "How long to record."
                  type: integer
                  minimum: 1
                  maximum: 300
                gc_roots:
                  description: "Whether to record where the old objects were allocated, and what holds them. Only objects that are allocated during the recording are sampled. Default: false."
                  type: boolean
              required:
                - seconds
      responses:
        "200":
          description: "The recording, sent when the requested time has passed. With gc_roots and the header 'Accept: text/plain', a summary of its old objects instead."
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
            text/plain:
              schema:
                type: string
        "400":
          description: "The body is malformed, or seconds is missing or out of range."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "409":
          description: "Another recording or a class histogram is being made, or a recording of the host includes the environment, the command line or exceptions."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "501":
          description: "The JVM lacks the module jdk.jfr, has a security manager that forbids recordings, or uses Shenandoah and gc_roots is true."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The heap has less than 8 MiB free."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /admin/histogram:
    post:
      operationId: post_admin_histogram
      summary: "Pauses the process, and returns the classes that fill its heap"
      description: "Pauses the process while it collects the garbage and counts the other objects, which can take seconds in a large heap. Probes get no answer during the pause. The response has no content of any object. It is a table, unless the header Accept asks for JSON."
      tags:
        - diagnostics
      parameters:
        - name: limit
          in: query
          description: "How many classes to list. Default: 100."
          schema:
            type: integer
            minimum: 1
            maximum: 10000
      responses:
        "200":
          description: "The classes whose live objects have the most bytes, the largest first."
          content:
            text/plain:
              schema:
                type: string
            application/json:
              schema:
                "$ref": "#/components/schemas/ClassHistogram"
        "400":
          description: "The limit is out of range."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "409":
          description: "A recording or another histogram is being made."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "501":
          description: "The JVM is not HotSpot, lacks a module, or has a security manager that forbids it."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The heap has no room for the result."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /admin/loggers:
    get:
      operationId: get_admin_loggers
      summary: "The levels of the loggers, and their running changes"
      tags:
        - diagnostics
      parameters:
        - name: filter
          in: query
          description: "Lists only the loggers whose name has this text, in any case."
          schema:
            type: string
      responses:
        "200":
          description: "The levels."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Loggers"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "501":
          description: "SLF4J is bound to none of Logback, Log4j 2 and java.util.logging, or that cannot be used."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
    post:
      operationId: post_admin_loggers
      summary: "Changes the level of a logger for a time"
      description: "A second request for a logger replaces the first. A change also ends when the sidecar closes, and when the host configures the logger anew. These loggers keep their levels, since they are the audit log or would write credentials: outrigger.audit, org.apache.hc.client5.http.headers, org.apache.hc.client5.http.wire, org.apache.http.headers, org.apache.http.wire, software.amazon.awssdk.auth.signer, software.amazon.awssdk.http.auth, sun.net.www.protocol.http.HttpURLConnection."
      tags:
        - diagnostics
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                logger:
                  description: "The name of the logger. The root logger is ROOT."
                  type: string
                  minLength: 1
                  maxLength: 256
                level:
                  description: "The new level, also for the loggers below that have none of their own."
                  type: string
                  enum:
                    - trace
                    - debug
                    - info
                    - warn
                    - error
                    - "off"
                duration:
                  description: "When the change ends: seconds, or a text such as 5m. The default is 15 minutes, and the maximum 24 hours."
                  anyOf:
                    - type: string
                    - type: integer
                      minimum: 1
                      maximum: 86400
              required:
                - logger
                - level
      responses:
        "200":
          description: "The level is changed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NewLevelChange"
        "400":
          description: "The body is malformed, a value is wrong, or the logger must keep its level."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "409":
          description: "32 other loggers are changed already."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "501":
          description: "SLF4J is bound to none of Logback, Log4j 2 and java.util.logging, or that cannot be used."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The sidecar closes."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
    delete:
      operationId: delete_admin_loggers
      summary: "Ends the change of a logger's level"
      tags:
        - diagnostics
      parameters:
        - name: logger
          in: query
          description: "The name of the logger. The root logger is ROOT."
          required: true
          schema:
            type: string
            minLength: 1
            maxLength: 256
      responses:
        "204":
          description: "The logger has its earlier level."
        "400":
          description: "The name of the logger is missing or wrong."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The logger has no running change."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "501":
          description: "SLF4J is bound to none of Logback, Log4j 2 and java.util.logging, or that cannot be used."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /admin/maintenance:
    get:
      operationId: get_admin_maintenance
      summary: "Is this node in maintenance, and why?"
      tags:
        - status
      responses:
        "200":
          description: "Whether the node is in maintenance."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Maintenance"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
    post:
      operationId: post_admin_maintenance
      summary: "Marks this node as not ready, for a maintenance"
      description: "A second request only replaces the reason."
      tags:
        - status
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                reason:
                  description: "Why the node is taken out of traffic, in one line."
                  type: string
                  minLength: 1
                  maxLength: 200
              required:
                - reason
      responses:
        "200":
          description: "The node is in maintenance, and the probes show it. Clients that connect directly are not affected."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Maintenance"
        "400":
          description: "The body is malformed, or the reason is missing, blank, too long or not one line of text."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the probes do not show the change yet."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
    delete:
      operationId: delete_admin_maintenance
      summary: "Ends the maintenance of this node"
      description: "One request ends the maintenance, even if several operators have begun it."
      tags:
        - status
      responses:
        "200":
          description: "The node is not in maintenance. It may be unready for other reasons."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Maintenance"
        "400":
          description: "The request asks for a dry run, which this route does not have."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "503":
          description: "The probes do not show the change yet."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/status:
    get:
      operationId: get_api_v1_status
      summary: "The status of the node and its cluster"
      tags:
        - status
      responses:
        "200":
          description: "The status of the node and its cluster, even if the node is unhealthy."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Status"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /api/v1/secrets:
    get:
      operationId: get_api_v1_secrets
      summary: "The names of the secrets, and where each is configured"
      tags:
        - secrets
      responses:
        "200":
          description: "The secrets without their values, sorted by key."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Secrets"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  "/api/v1/secrets/{key}":
    put:
      operationId: put_api_v1_secrets_key
      summary: "Stores a secret in the keystore"
      tags:
        - secrets
      parameters:
        - name: key
          in: path
          required: true
          schema:
            type: string
            pattern: "^[A-Za-z0-9._-]{1,128}$"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                value:
                  type: string
                  minLength: 1
                  maxLength: 65536
              required:
                - value
      responses:
        "200":
          description: "The entry, without the value."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Secret"
        "400":
          description: "The key or the body is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "409":
          description: "The keystore is full."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is in a cluster or drains, or the keystore cannot be changed now."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
    delete:
      operationId: delete_api_v1_secrets_key
      summary: "Removes a secret from the keystore"
      tags:
        - secrets
      parameters:
        - name: key
          in: path
          required: true
          schema:
            type: string
            pattern: "^[A-Za-z0-9._-]{1,128}$"
      responses:
        "204":
          description: "The secret is removed from the keystore. A value in the environment remains."
        "400":
          description: "The key or the body is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The keystore has no such secret."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is in a cluster or drains, or the keystore cannot be changed now."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/backup:
    post:
      operationId: post_api_v1_backup
      summary: "Creates a backup, and waits for it unless ?wait=0. The JSON body may be {}"
      description: "The body {} backs up all tables under a new id. The job continues if the client disconnects."
      tags:
        - backups
      parameters:
        - name: wait
          in: query
          description: "Seconds to wait for the end of the job before responding with 202. A duration such as 5m works too. Default: 600."
          schema:
            type: integer
            minimum: 0
            maximum: 3600
        - name: Prefer
          in: header
          description: "respond-async is the same as wait=0."
          schema:
            type: string
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                backup_id:
                  description: "Letters, digits, dots, underscores and hyphens, beginning with a letter or digit. It must not contain two dots in a row, equal cluster or end in -cluster. The default is a new id such as manual-20261130T091500Z-6f0c2a9d, so give an id if a repeated request must not make a second backup."
                  type: string
                location:
                  description: "Where to store the backup. The location defaults to that of the node's only policy, or to its only root if it has no policy. If there are several, the request fails with 400 and lists them. A default applies only to a request without unknown or misplaced names, and a null or empty value is refused."
                  type: string
                table_names:
                  description: "The tables to back up. The default is all tables."
                  type: array
                  items:
                    type: string
                rule:
                  description: "The retention rule that may delete this backup, normally the one named default. Without it, the backup stays until an operator deletes it."
                  type: string
      responses:
        "200":
          description: "The backup exists, with all tables or some."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupOutcome"
        "202":
          description: "The backup is still running."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupOutcome"
        "400":
          description: "The request is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "A table does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "A backup with this id exists, or is being written, or the node lacks its recipients."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "500":
          description: "All tables failed, and there is no backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupOutcome"
        "501":
          description: "The store does not support conditional writes."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "507":
          description: "There is not enough free space."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/jobs:
    get:
      operationId: get_api_v1_jobs
      summary: "The background jobs, newest first"
      description: "Each node shows only its own jobs."
      tags:
        - jobs
      parameters:
        - name: limit
          in: query
          description: "The maximum number of jobs. Default: 100."
          schema:
            type: integer
            minimum: 1
            maximum: 1000
        - name: cursor
          in: query
          description: "The field next of the previous page."
          schema:
            type: string
        - name: state
          in: query
          description: "Lists only jobs in this state."
          schema:
            type: string
            enum:
              - pending
              - running
              - completed
              - failed
              - canceled
        - name: role
          in: query
          description: "part selects the parts of this node's jobs. background selects the parts of other members' jobs, and routine jobs unless they fail: schedule, dropped-table, and the cleanup after a backup. main selects the rest."
          schema:
            type: string
            enum:
              - main
              - part
              - background
      responses:
        "200":
          description: "The jobs, newest first."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Jobs"
        "400":
          description: "A parameter is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  "/api/v1/jobs/{id}":
    get:
      operationId: get_api_v1_jobs_id
      summary: "One job"
      tags:
        - jobs
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
            pattern: "^[A-Za-z0-9][A-Za-z0-9-]{0,63}$"
      responses:
        "200":
          description: "The job."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Job"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The job does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  "/api/v1/jobs/{id}/events":
    get:
      operationId: get_api_v1_jobs_id_events
      summary: "The events of a job, as a stream"
      tags:
        - jobs
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
            pattern: "^[A-Za-z0-9][A-Za-z0-9-]{0,63}$"
        - name: Last-Event-ID
          in: header
          description: "The id of the last event that the client has received."
          schema:
            type: string
      responses:
        "200":
          description: "The server-sent events state, progress and log, and finally end. state and end contain the job, but omit a large result. If Last-Event-ID is missing or too old, the first event has the whole job."
          content:
            text/event-stream:
              schema:
                type: string
        "204":
          description: "The job has ended, and the client has received all events."
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The job does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  "/api/v1/jobs/{id}/cancel":
    post:
      operationId: post_api_v1_jobs_id_cancel
      summary: "Cancels a job"
      description: "A pending job is canceled at once. A running job is asked to stop. Canceling a restore does not bring back tables that were already replaced, so check its final state. If it is canceled, no table was changed. If it is completed, some tables were restored, and the result lists the others as failed. If it is failed, the node may be unable to tell which tables were replaced, so check the data."
      tags:
        - jobs
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
            pattern: "^[A-Za-z0-9][A-Za-z0-9-]{0,63}$"
      responses:
        "200":
          description: "The job after the change."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Job"
        "400":
          description: "The request asks for a dry run, which this route does not have."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The job does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The state of the job does not allow this change."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is shutting down."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  "/api/v1/jobs/{id}/retry":
    post:
      operationId: post_api_v1_jobs_id_retry
      summary: "Retries a failed or canceled job"
      description: "The job is due at once, and its count of attempts is reset. A backup that had begun to write to its location fails again, and a restore that has ended is not repeated. Send a new request for these. It may reuse the id of the failed backup."
      tags:
        - jobs
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
            pattern: "^[A-Za-z0-9][A-Za-z0-9-]{0,63}$"
      responses:
        "200":
          description: "The job after the change."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Job"
        "400":
          description: "The request asks for a dry run, which this route does not have."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The job does not exist."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The state of the job does not allow this change."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or too many jobs are pending."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/backups:
    get:
      operationId: get_api_v1_backups
      summary: "The backups at one location or at all, newest first"
      tags:
        - backups
      parameters:
        - name: location
          in: query
          description: "The location of the backups. Without it, the route lists the newest backups of all locations that this node knows, without paging."
          schema:
            type: string
        - name: limit
          in: query
          description: "The maximum number of backups. Default: 100."
          schema:
            type: integer
            minimum: 1
            maximum: 1000
        - name: cursor
          in: query
          description: "The field next of the previous page. Requires location."
          schema:
            type: string
        - name: cached
          in: query
          description: "Set it if you poll the list without location. The node then reuses the listing of each location for 60 seconds, unless it has changed a backup there."
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "200":
          description: "The backups, newest first."
          content:
            application/json:
              schema:
                type: object
                properties:
                  backups:
                    description: "Each backup also has the version of the product that made it, in a field named PRODUCT_version."
                    type: array
                    items:
                      "$ref": "#/components/schemas/ListedBackup"
                  truncated:
                    description: "Whether there are more backups than the list shows."
                    type: boolean
                  next:
                    description: "The cursor of the next page. Null on the last page, and without location."
                    type:
                      - string
                      - "null"
                  locations:
                    description: "Without location, all that the node knows."
                    type: array
                    items:
                      type: object
                      properties:
                        location:
                          type: string
                        error:
                          description: "Why the location could not be listed, for example because it is slow. Otherwise null."
                          type:
                            - string
                            - "null"
                      required:
                        - location
                        - error
                  locations_below:
                    description: "If the list is empty, the locations further down that have backups."
                    type: array
                    items:
                      type: string
                  locations_below_complete:
                    description: "False if not all of those were searched."
                    type: boolean
                  next_backup_at:
                    description: "Without location, when the next scheduled backup is due on this node. Null if none is."
                    type:
                      - string
                      - "null"
                    format: date-time
                  next_backup_local:
                    description: "The same time in the time zone of the schedule."
                    type: string
                  paused:
                    description: "Without location, present and true while the schedules and retention rules are paused."
                    type: boolean
                  policies:
                    description: "Without location, what each policy means. The texts are for people, so do not parse them."
                    type: array
                    items:
                      type: object
                      properties:
                        location:
                          type: string
                        summary:
                          description: "The settings of the policy, in one sentence."
                          type: string
                        next_times:
                          description: "The next planned times of backups in the policy's time zone, without their random delay."
                          type: array
                          items:
                            type: string
                        frequency:
                          description: "A sentence about the number of backups a day."
                          type: string
                        reach:
                          description: "A sentence about the age of the oldest backup that is kept."
                          type: string
                        warnings:
                          description: "Names schedules that look like mistakes."
                          type: array
                          items:
                            type: string
                      required:
                        - location
                        - summary
                        - next_times
                        - frequency
                        - reach
                        - warnings
                  writer:
                    description: "Without location, the writer of this node."
                    type: string
                  restored_at:
                    description: "Without location, when the last restore that this node knows of has completed. Null if there is none."
                    type:
                      - string
                      - "null"
                    format: date-time
                  partial_restore:
                    description: "Without location, a restore of the last 24 hours whose failed tables are not restored yet. Without a job_id, a restore in which members of the cluster are stuck."
                    type: object
                    properties:
                      job_id:
                        type:
                          - string
                          - "null"
                      message:
                        type: string
                    required:
                      - job_id
                      - message
                  replacement:
                    description: "Without location, the replacement notice, if any."
                    type: object
                    properties:
                      message:
                        type: string
                      since:
                        description: "When the node started with new data, or the time of the newest backup of other data if new_data is false. If the notice is only about lost shards, it is when the cluster noticed the loss."
                        type: string
                        format: date-time
                      backups:
                        description: "Up to 5 backups that the node suggests for a restore."
                        type: array
                        items:
                          type: object
                          properties:
                            writer:
                              description: "Null for a backup of Outrigger 0.1.0."
                              type:
                                - string
                                - "null"
                            backup_id:
                              type: string
                            location:
                              type: string
                            timestamp:
                              description: "When the backup was requested. If it had to wait for a restore, this is when it began."
                              type: string
                              format: date-time
                            size_bytes:
                              description: "What a restore downloads."
                              type: integer
                              format: int64
                            tables:
                              type: array
                              items:
                                type: string
                          required:
                            - writer
                            - backup_id
                            - location
                            - timestamp
                            - size_bytes
                            - tables
                      more_writers:
                        description: "The number of writers that backups leaves out."
                        type: integer
                        format: int64
                      unreadable:
                        description: "The number of manifests that are damaged or signed with another key."
                        type: integer
                        format: int64
                      new_data:
                        description: "True if the node has started with a new state directory or an emptied data directory, or if the notice is only about lost shards. False if other data has been backed up under this node's writer."
                        type: boolean
                      lost_tables:
                        description: "The tables of which the cluster has lost shards."
                        type: array
                        items:
                          type: string
                    required:
                      - message
                      - since
                      - backups
                      - more_writers
                      - unreadable
                      - new_data
                  latest_failure:
                    description: "If the latest backup has failed or is not complete, what has become of it and why."
                    type: string
                  latest_failure_at:
                    description: "When that backup ended."
                    type: string
                    format: date-time
                  latest_failure_location:
                    description: "The location of that backup."
                    type: string
                required:
                  - backups
                  - truncated
                  - next
        "400":
          description: "The location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
    delete:
      operationId: delete_api_v1_backups
      summary: "Deletes the backups of a writer that no longer exists"
      description: "Deletes the existing backups of one writer, including those without a retention rule. The job's result has the fields of a cleanup's result."
      tags:
        - backups
      parameters:
        - name: location
          in: query
          description: "The location of the backups."
          required: true
          schema:
            type: string
        - name: writer
          in: query
          description: "The writer whose backups are deleted."
          required: true
          schema:
            type: string
        - name: rule
          in: query
          description: "Deletes only backups of this retention rule."
          schema:
            type: string
        - name: older_than
          in: query
          description: "Deletes only backups written before this time, such as 2026-01-31T00:00:00Z."
          schema:
            type: string
        - name: last
          in: query
          description: "Also deletes the last good and last verified copies of each table, and the backups that are kept for changed files."
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - name: own
          in: query
          description: "Required to delete the backups of this node's own writer."
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - name: dry_run
          in: query
          description: "Only reports what would be deleted. The body {\"dry_run\":true} does the same."
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "202":
          description: "A job deletes the backups."
          content:
            application/json:
              schema:
                type: object
                properties:
                  job_id:
                    description: "The job that does the work. The header Location has its path."
                    type: string
                  status:
                    type: string
                    enum:
                      - running
                  warnings:
                    description: "The unknown names in the request, which the node has ignored."
                    type: array
                    items:
                      type: string
                required:
                  - job_id
                  - status
        "400":
          description: "The request is malformed, or two values of dry_run differ. A name is also refused if it resembles a known one, such as dryRun, or stands in the query instead of the body or the other way round."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The writer is this node's own, and own is not true."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  "/api/v1/backups/{id}":
    get:
      operationId: get_api_v1_backups_id
      summary: "One backup"
      tags:
        - backups
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
        - name: location
          in: query
          description: "The location of the backup. The location defaults to that of the node's only policy, or to its only root if it has no policy. If there are several, the request fails with 400 and lists them. A default applies only to a request without unknown or misplaced names, and a null or empty value is refused."
          schema:
            type: string
      responses:
        "200":
          description: "The manifest, the last verification, the retention, and the restores that use the backup."
          content:
            application/json:
              schema:
                type: object
                properties:
                  manifest:
                    description: "Lists the contents of the backup, as in the backup format."
                  verification:
                    description: "The last verification. Null if there was none."
                    anyOf:
                      - "$ref": "#/components/schemas/BackupVerification"
                      - type: "null"
                  retention:
                    description: "Why the backup is kept, or when a retention rule may delete it. Null for the backups of other writers."
                    type:
                      - string
                      - "null"
                  restores:
                    description: "The restores that are using the backup, which protect it from deletion."
                    type: array
                    items:
                      "$ref": "#/components/schemas/BackupRestore"
                required:
                  - manifest
                  - verification
                  - retention
                  - restores
        "400":
          description: "The location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "The backup does not exist. If it was deleted, the error says when and why."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The store has archived files of the backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "422":
          description: "The manifest is damaged or has no valid signature, or the node lacks the key for a test restore."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
    delete:
      operationId: delete_api_v1_backups_id
      summary: "Deletes a backup"
      description: "Deletes the backup immediately, and starts a job that removes its files. The job's result has the fields of a cleanup's result."
      tags:
        - backups
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
        - name: location
          in: query
          description: "The location of the backup."
          required: true
          schema:
            type: string
        - name: unfinished
          in: query
          description: "Removes an incomplete backup of a node that has died."
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - name: last
          in: query
          description: "Deletes the backup even if it has the last good copy of a table, or is kept for a changed file."
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - name: dry_run
          in: query
          description: "Deletes nothing, and only counts the files and bytes that would be removed. The body {\"dry_run\":true} does the same."
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "202":
          description: "The backup is deleted, and a job removes its files."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupJob"
        "400":
          description: "The request is malformed, or two values of dry_run differ. A name is also refused if it resembles a known one, such as dryRun, or stands in the query instead of the body or the other way round."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "The backup does not exist. If it was deleted, the error says when and why."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The backup has the last good copy of a table or is kept for a changed file, a restore uses it, or this node is writing it."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  "/api/v1/backups/{id}/restores/{restore}":
    delete:
      operationId: delete_api_v1_backups_id_restores_restore
      summary: "Removes the record that an abandoned restore is using the backup"
      description: "A restore records at the location that it is using the backup, and this record never expires. If the restoring node is lost, remove its record so that the backup can be deleted. The field restores of the backup has the id."
      tags:
        - backups
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
        - name: restore
          in: path
          required: true
          schema:
            type: string
        - name: location
          in: query
          description: "The location of the backup."
          required: true
          schema:
            type: string
      responses:
        "204":
          description: "The restore no longer protects the backup from deletion."
        "400":
          description: "The location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "No restore with this id uses the backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "A job of this node is running the restore."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  "/api/v1/backups/{id}/verify":
    post:
      operationId: post_api_v1_backups_id_verify
      summary: "Verifies all files of a backup"
      description: "The job's result has the fields of a BackupVerification, except verified_at and node. Its status is fine or damaged, findings lists the damaged files, and warnings says what to do. stored tells whether the result could be recorded at the location."
      tags:
        - backups
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                location:
                  description: "Where the backup is. The location defaults to that of the node's only policy, or to its only root if it has no policy. If there are several, the request fails with 400 and lists them. A default applies only to a request without unknown or misplaced names, and a null or empty value is refused."
                  type: string
      responses:
        "202":
          description: "A job verifies the backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupJob"
        "400":
          description: "The location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "The backup does not exist. If it was deleted, the error says when and why."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The store has archived files of the backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "422":
          description: "The manifest is damaged or has no valid signature, or the node lacks the key for a test restore."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  "/api/v1/backups/{id}/prove":
    post:
      operationId: post_api_v1_backups_id_prove
      summary: "Runs a test restore of a backup"
      description: "In the job's result, proven_by is restore after a test restore, and reading after a verification. compared_shards counts the shards whose fingerprints were compared. A test restore has only opened the other shards."
      tags:
        - backups
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: string
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                location:
                  description: "Where the backup is. The location defaults to that of the node's only policy, or to its only root if it has no policy. If there are several, the request fails with 400 and lists them. A default applies only to a request without unknown or misplaced names, and a null or empty value is refused."
                  type: string
      responses:
        "202":
          description: "A job restores a temporary copy beside the live tables. If the host cannot do that, it verifies the backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupJob"
        "400":
          description: "The location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "The backup does not exist. If it was deleted, the error says when and why."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The store has archived files of the backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "422":
          description: "The manifest is damaged or has no valid signature, or the node lacks the key for a test restore."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "507":
          description: "There is not enough free space for the largest table of the backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/gc:
    post:
      operationId: post_api_v1_gc
      summary: "Deletes expired backups, and files that belong to no backup"
      description: "In the job's result, expired lists the backups that the retention rule has deleted. deleted and given_up list the deleted and the aborted backups whose files were removed. left_alone lists those whose files were kept, for example because another node has not finished them. Each list has up to 500 backups. files, bytes and aborted_uploads tell how much was removed. In a versioned bucket, bytes is 0, and noncurrent_bytes is the size of the deleted files that the bucket still stores. orphans counts the files that look like backup files but belong to no known backup, and are not removed. warnings names problems, such as a retention rule that could not be applied."
      tags:
        - backups
      parameters:
        - name: dry_run
          in: query
          description: "Only reports what would be deleted, and by which retention rule."
          schema:
            type: string
            enum:
              - "true"
              - "false"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                location:
                  type: string
                dry_run:
                  description: "The same as the query parameter."
                  anyOf:
                    - type: boolean
                    - type: string
                      enum:
                        - "true"
                        - "false"
              required:
                - location
      responses:
        "202":
          description: "A job runs the cleanup."
          content:
            application/json:
              schema:
                type: object
                properties:
                  job_id:
                    description: "The job that does the work. The header Location has its path."
                    type: string
                  status:
                    type: string
                    enum:
                      - running
                  warnings:
                    description: "The unknown names in the request, which the node has ignored."
                    type: array
                    items:
                      type: string
                required:
                  - job_id
                  - status
        "400":
          description: "The request is malformed, or two values of dry_run differ. A name is also refused if it resembles a known one, such as dryRun, or stands in the query instead of the body or the other way round."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/retention:
    get:
      operationId: get_api_v1_retention
      summary: "Previews which backups a retention rule would delete, such as with ?keep_last=3"
      description: "Deletes and records nothing. Each value replaces that of the running node, and none removes it. The location defaults to that of the node's only policy, or to its only root if it has no policy. If there are several, the request fails with 400 and lists them. A default applies only to a request without unknown or misplaced names, and a null or empty value is refused."
      tags:
        - backups
      parameters:
        - name: location
          in: query
          description: "The location of the backups. If the node has policies, the location must have one."
          schema:
            type: string
        - name: keep_last
          in: query
          description: "A value of backup-keep-last."
          schema:
            type: string
        - name: keep_for
          in: query
          description: "A value of backup-keep-for."
          schema:
            type: string
        - name: keep_daily
          in: query
          description: "A value of backup-keep-daily."
          schema:
            type: string
        - name: keep_weekly
          in: query
          description: "A value of backup-keep-weekly."
          schema:
            type: string
        - name: keep_monthly
          in: query
          description: "A value of backup-keep-monthly."
          schema:
            type: string
        - name: keep_yearly
          in: query
          description: "A value of backup-keep-yearly."
          schema:
            type: string
        - name: time_zone
          in: query
          description: "A value of backup-time-zone."
          schema:
            type: string
      responses:
        "200":
          description: "What would become of the backups of this node's writer."
          content:
            application/json:
              schema:
                type: object
                properties:
                  message:
                    type: string
                  location:
                    type: string
                  settings:
                    description: "The settings of the previewed retention rule. Null if no rule remains."
                    type:
                      - string
                      - "null"
                  delete_count:
                    description: "The number of all backups that would be deleted."
                    type: integer
                    format: int64
                  keep_count:
                    description: "The number of all backups that would stay."
                    type: integer
                    format: int64
                  delete:
                    description: "Up to 1000 backups that would be deleted, newest first. One that a restore is using may be listed, but stays until the restore has ended."
                    type: array
                    items:
                      type: object
                      properties:
                        backup_id:
                          type: string
                        timestamp:
                          description: "When the backup was requested. If it had to wait for a restore, this is when it began."
                          type: string
                          format: date-time
                      required:
                        - backup_id
                        - timestamp
                  keep:
                    description: "Up to 1000 backups that would stay, newest first."
                    type: array
                    items:
                      type: object
                      properties:
                        backup_id:
                          type: string
                        timestamp:
                          description: "When the backup was requested. If it had to wait for a restore, this is when it began."
                          type: string
                          format: date-time
                        reason:
                          description: "Why the backup would stay."
                          type: string
                      required:
                        - backup_id
                        - timestamp
                        - reason
                required:
                  - message
                  - location
                  - settings
                  - delete_count
                  - keep_count
                  - delete
                  - keep
        "400":
          description: "A parameter is unknown or repeated, the node would not start with its value, or only other locations have a policy."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "422":
          description: "No rule would delete a backup, since a manifest or the recorded settings are unreadable."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  "/api/v1/dropped-tables/{table}":
    put:
      operationId: put_api_v1_dropped_tables_table
      summary: "Marks a table as dropped, so that retention rules may delete its last copies"
      tags:
        - backups
      parameters:
        - name: table
          in: path
          required: true
          schema:
            type: string
        - name: location
          in: query
          description: "The location of the backups."
          required: true
          schema:
            type: string
        - name: writer
          in: query
          description: "The writer of the backups. Default: this node's writer."
          schema:
            type: string
      responses:
        "200":
          description: "Retention rules may delete the copies of the table."
          content:
            application/json:
              schema:
                type: object
                properties:
                  table:
                    type: string
                  writer:
                    type: string
                  backups:
                    description: "The ids of up to 500 backups that have a copy of the table."
                    type: array
                    items:
                      type: string
                  retention:
                    description: "Says in words what may now happen to these copies."
                    type: string
                required:
                  - table
                  - writer
                  - backups
                  - retention
        "400":
          description: "The table, the writer or the location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "No backup of the writer has the table."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The table exists."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "422":
          description: "A manifest of the writer is damaged, or the host cannot tell whether the table exists."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
    delete:
      operationId: delete_api_v1_dropped_tables_table
      summary: "Stops treating a table as dropped"
      tags:
        - backups
      parameters:
        - name: table
          in: path
          required: true
          schema:
            type: string
        - name: location
          in: query
          description: "The location of the backups."
          required: true
          schema:
            type: string
        - name: writer
          in: query
          description: "The writer of the backups. Default: this node's writer."
          schema:
            type: string
      responses:
        "204":
          description: "Retention rules keep the last copies of the table again."
        "400":
          description: "The table, the writer or the location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "The table is not marked as dropped."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/changed-files:
    get:
      operationId: get_api_v1_changed_files
      summary: "The immutable files that have changed, and the backups that are kept for them"
      tags:
        - backups
      parameters:
        - name: writer
          in: query
          description: "The writer of the backups. Default: this node's writer."
          schema:
            type: string
        - name: location
          in: query
          description: "The location defaults to that of the node's only policy, or to its only root if it has no policy. If there are several, the request fails with 400 and lists them. A default applies only to a request without unknown or misplaced names, and a null or empty value is refused."
          schema:
            type: string
        - name: cursor
          in: query
          description: "The field next of the previous page."
          schema:
            type: string
      responses:
        "200":
          description: "The records, sorted by table."
          content:
            application/json:
              schema:
                type: object
                properties:
                  records:
                    description: "Up to 100 records of immutable files that have changed."
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          description: "The name of the record's file at the location."
                          type: string
                        table:
                          type: string
                        version:
                          description: "Changes whenever a record of the table is added or removed. The request that removes the records needs it."
                          type: string
                        kept_backups:
                          description: "Up to 100 backups that no retention rule deletes because of this record, newest first. Null if a manifest of the writer is unreadable."
                          type:
                            - array
                            - "null"
                          items:
                            type: string
                        change:
                          description: "What has changed. Null if the record cannot be read."
                          type:
                            - object
                            - "null"
                          properties:
                            shard:
                              description: "The id of the shard that has the files."
                              type: integer
                              format: int64
                            count:
                              description: "How many files have changed. It can be more than files lists."
                              type: integer
                              format: int64
                            files:
                              description: "The paths of the files. It is empty if backups are encrypted and this node lacks the private key."
                              type: array
                              items:
                                type: string
                            earlier_backup:
                              description: "The last backup that stored the files as they were. It may have failed or be gone."
                              type: string
                            found_by:
                              description: "The backup that has read the new content."
                              type: string
                            node:
                              description: "The node whose disk has the files."
                              type: string
                            time:
                              description: "When the change was found."
                              type: string
                              format: date-time
                          required:
                            - shard
                            - count
                            - files
                            - earlier_backup
                            - found_by
                            - node
                            - time
                      required:
                        - name
                        - table
                        - version
                        - kept_backups
                        - change
                  next:
                    description: "The cursor of the next page. Null on the last page."
                    type:
                      - string
                      - "null"
                required:
                  - records
                  - next
        "400":
          description: "The writer or the location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  "/api/v1/changed-files/{table}":
    delete:
      operationId: delete_api_v1_changed_files_table
      summary: "Removes the records of a table's changed files, so that retention rules may delete the earlier backups"
      tags:
        - backups
      parameters:
        - name: table
          in: path
          required: true
          schema:
            type: string
        - name: writer
          in: query
          description: "The writer of the backups. Default: this node's writer."
          schema:
            type: string
        - name: location
          in: query
          description: "The location of the backups."
          required: true
          schema:
            type: string
        - name: version
          in: query
          description: "The version of the table's records, as the list shows it."
          required: true
          schema:
            type: string
      responses:
        "204":
          description: "The records of the table are removed, and retention rules may delete the backups that they kept."
        "400":
          description: "The table, the writer or the location is malformed, or the version is missing."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "The table has no record."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The records have another version, for example because one was added since they were listed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/acknowledgements:
    get:
      operationId: get_api_v1_acknowledgements
      summary: "What may be an accident, such as a shrunk table or a stricter retention rule"
      tags:
        - backups
      responses:
        "200":
          description: "The findings that wait for an acknowledgement."
          content:
            application/json:
              schema:
                type: object
                properties:
                  findings:
                    type: array
                    items:
                      type: object
                      properties:
                        reason:
                          type: string
                          enum:
                            - stricter-rule
                            - shrunk-table
                            - replaced-table
                            - missing-backup
                            - missing-schedule
                            - missing-signing-key
                        location:
                          description: "Null if the finding concerns no single location."
                          type:
                            - string
                            - "null"
                        table:
                          description: "Null if the finding concerns no single table."
                          type:
                            - string
                            - "null"
                        message:
                          description: "What the node has found, and what it keeps because of that."
                          type: string
                      required:
                        - reason
                        - location
                        - table
                        - message
                  omitted:
                    description: "The number of findings beyond the first 100."
                    type: integer
                    format: int64
                required:
                  - findings
                  - omitted
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
    post:
      operationId: post_api_v1_acknowledgements
      summary: "Accepts the findings of the named reasons, and gives up what they have kept"
      description: "The node then deletes the backups and tables that only these findings have kept. The request ends no replacement notice. If it fails, some findings may have ended, and it can be repeated."
      tags:
        - backups
      parameters:
        - name: dry_run
          in: query
          description: "Changes nothing, and lists the findings that would end."
          schema:
            type: boolean
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                reasons:
                  description: "The kinds of findings to accept."
                  type: array
                  items:
                    type: string
                    enum:
                      - stricter-rule
                      - shrunk-table
                      - replaced-table
                      - missing-backup
                      - missing-schedule
                      - missing-signing-key
                location:
                  description: "Accepts no finding at another location."
                  type: string
                table_names:
                  description: "Accepts no finding of another table."
                  type: array
                  items:
                    type: string
                dry_run:
                  description: "The same as the query parameter dry_run."
                  type: boolean
              required:
                - reasons
      responses:
        "200":
          description: "The findings that have ended, or would end."
          content:
            application/json:
              schema:
                type: object
                properties:
                  dry_run:
                    type: boolean
                  acknowledged:
                    type: array
                    items:
                      type: object
                      properties:
                        reason:
                          type: string
                          enum:
                            - stricter-rule
                            - shrunk-table
                            - replaced-table
                            - missing-backup
                            - missing-schedule
                            - missing-signing-key
                        location:
                          description: "Null if the finding concerns no single location."
                          type:
                            - string
                            - "null"
                        table:
                          description: "Null if the finding concerns no single table."
                          type:
                            - string
                            - "null"
                        message:
                          description: "What the node has found, and what it keeps because of that."
                          type: string
                      required:
                        - reason
                        - location
                        - table
                        - message
                  omitted:
                    description: "The number of findings beyond the first 100."
                    type: integer
                    format: int64
                required:
                  - dry_run
                  - acknowledged
                  - omitted
        "400":
          description: "The request is malformed, names no reason, or has an unknown name."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "422":
          description: "A manifest or the recorded retention settings are unreadable."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "507":
          description: "The store or the state directory is full."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/replacement:
    get:
      operationId: get_api_v1_replacement
      summary: "The replacement notice: backups that this node does not remember making"
      tags:
        - backups
      responses:
        "200":
          description: "The replacement notice, if there is one."
          content:
            application/json:
              schema:
                type: object
                properties:
                  replacement:
                    description: "Null if the node has no replacement notice."
                    type:
                      - object
                      - "null"
                    properties:
                      message:
                        type: string
                      since:
                        description: "When the node started with new data, or the time of the newest backup of other data if new_data is false. If the notice is only about lost shards, it is when the cluster noticed the loss."
                        type: string
                        format: date-time
                      backups:
                        description: "Up to 5 backups that the node suggests for a restore."
                        type: array
                        items:
                          type: object
                          properties:
                            writer:
                              description: "Null for a backup of Outrigger 0.1.0."
                              type:
                                - string
                                - "null"
                            backup_id:
                              type: string
                            location:
                              type: string
                            timestamp:
                              description: "When the backup was requested. If it had to wait for a restore, this is when it began."
                              type: string
                              format: date-time
                            size_bytes:
                              description: "What a restore downloads."
                              type: integer
                              format: int64
                            tables:
                              type: array
                              items:
                                type: string
                          required:
                            - writer
                            - backup_id
                            - location
                            - timestamp
                            - size_bytes
                            - tables
                      more_writers:
                        description: "The number of writers that backups leaves out."
                        type: integer
                        format: int64
                      unreadable:
                        description: "The number of manifests that are damaged or signed with another key."
                        type: integer
                        format: int64
                      new_data:
                        description: "True if the node has started with a new state directory or an emptied data directory, or if the notice is only about lost shards. False if other data has been backed up under this node's writer."
                        type: boolean
                      lost_tables:
                        description: "The tables of which the cluster has lost shards."
                        type: array
                        items:
                          type: string
                    required:
                      - message
                      - since
                      - backups
                      - more_writers
                      - unreadable
                      - new_data
                  state:
                    description: "Only the other members of a cluster read this field."
                  new_member:
                    description: "Only the other members of a cluster read this field."
                required:
                  - replacement
                  - state
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
    delete:
      operationId: delete_api_v1_replacement
      summary: "Dismisses the replacement notice, so that retention rules may delete the older backups"
      description: "Dismisses the notice on all members. If the request fails because a location is unavailable, the node finishes it later. If the error says that the notice is not dismissed, send the request again."
      tags:
        - backups
      responses:
        "204":
          description: "The replacement notice is dismissed, and retention rules may delete the older backups of this node's writer."
        "400":
          description: "The request asks for a dry run, which this route does not have."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "507":
          description: "The store is full."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /api/v1/restore:
    post:
      operationId: post_api_v1_restore
      summary: "Restores tables from a backup"
      description: "Checks the backup and starts a job. The job's result has the status completed or partial, and lists the tables, each with the status completed, skipped or failed and an error. Damage that is found during the download fails only the affected table. The backup cannot be deleted during the restore, unless the location is read-only to this node."
      tags:
        - backups
      parameters:
        - name: dry_run
          in: query
          description: "Restores nothing, and reports what the restore would do. files checks the sizes of the files, and metadata or true also checks the tables' metadata. data reads every byte, in a verification job."
          schema:
            type: string
            enum:
              - files
              - metadata
              - data
              - "true"
              - "false"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                backup_id:
                  type: string
                location:
                  description: "Where the backup is. The location defaults to that of the node's only policy, or to its only root if it has no policy. If there are several, the request fails with 400 and lists them. A default applies only to a request without unknown or misplaced names, and a null or empty value is refused."
                  type: string
                table_names:
                  description: "The tables to restore. The default is all tables in the backup. An empty list is refused with overwrite."
                  type: array
                  items:
                    type: string
                restore_mode:
                  description: "What to do if a table exists: fail_if_exists (the default) rejects the whole request, skip_if_exists keeps the table, and overwrite replaces it."
                  type: string
                  enum:
                    - fail_if_exists
                    - skip_if_exists
                    - overwrite
                rename:
                  description: "New table names by their names in the backup. restore_mode applies to the new name. This does not select tables: without table_names, all other tables are restored under their own names. If overwrite would then replace one of them, the request is refused."
                  type: object
                  additionalProperties:
                    type: string
                dry_run:
                  description: "The same as the query parameter dry_run."
                  anyOf:
                    - type: boolean
                    - type: string
                      enum:
                        - files
                        - metadata
                        - data
                        - "true"
                        - "false"
              required:
                - backup_id
      responses:
        "200":
          description: "The dry run found no problem."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/RestoreOrdered"
        "202":
          description: "The job is accepted."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/RestoreOrdered"
        "400":
          description: "The request is malformed, or two values of dry_run differ. A name is also refused if it resembles a known one, such as dryRun, or stands in the query instead of the body or the other way round. This status is also returned if a table is not in the backup, or if a request with rename would replace a table that it does not name."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          description: "The location is outside the allowed roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "The backup does not exist. If it was deleted, the error says when and why."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "A table exists or is in use, or the backup is being deleted, or is archived."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "413":
          description: "The body is larger than 64 KiB."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "415":
          description: "The body is not declared as JSON."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "422":
          description: "Nothing is restored, because a file is missing or has the wrong size, the backup is damaged, has another signature, another product or a newer format, or the node lacks its key."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses the request, and a retry does not help. The response has the reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node is starting or draining, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "507":
          description: "There is not enough free space for the restore."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
  /router/registry:
    get:
      operationId: get_router_registry
      summary: "All routes, with their permissions and request counts"
      tags:
        - documentation
      responses:
        "200":
          description: "All routes in the order in which they are matched, then the disabled ones."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Registry"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
  /openapi.yaml:
    get:
      operationId: get_openapi_yaml
      summary: "All routes as an OpenAPI document"
      tags:
        - documentation
      responses:
        "200":
          description: "This document."
          content:
            application/yaml:
              schema:
                type: string
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - read
components:
  responses:
    Problem:
      description: "Any other error."
      content:
        application/json:
          schema:
            "$ref": "#/components/schemas/Problem"
    Unauthorized:
      description: "The request has no valid token or certificate."
      content:
        application/json:
          schema:
            "$ref": "#/components/schemas/Problem"
      headers:
        WWW-Authenticate:
          schema:
            type: string
    Forbidden:
      description: "The caller lacks the permission, or its address or origin is not allowed."
      content:
        application/json:
          schema:
            "$ref": "#/components/schemas/Problem"
  schemas:
    AffectedShards:
      type: object
      properties:
        count:
          type: integer
          format: int64
        ids:
          description: "The ids of the first 100 shards."
          type: array
          items:
            type: integer
            format: int64
        names:
          description: "The names of these shards by id, as far as they have names."
          type: object
          additionalProperties:
            type: string
      required:
        - count
        - ids
    BackupJob:
      type: object
      properties:
        backup_id:
          type: string
        job_id:
          description: "The job that does the work. The header Location has its path."
          type: string
        status:
          description: "It is deleting if the backup is deleted and the job removes its files. Otherwise it is running."
          type: string
          enum:
            - running
            - deleting
        warnings:
          description: "The unknown names in the request, which the node has ignored."
          type: array
          items:
            type: string
      required:
        - backup_id
        - job_id
        - status
    BackupOutcome:
      type: object
      properties:
        backup_id:
          type: string
        job_id:
          description: "The job that makes the backup. In a 202 response, the header Location has its path."
          type: string
        tables:
          type: array
          items:
            type: object
            properties:
              name:
                type: string
              status:
                type: string
                enum:
                  - completed
                  - failed
              error:
                description: "Why the table has failed. Otherwise null."
                type:
                  - string
                  - "null"
            required:
              - name
              - status
              - error
        status:
          description: "It is completed if all tables are backed up, partial if some have failed, and failed if there is no backup."
          type: string
          enum:
            - completed
            - partial
            - failed
            - running
        omitted:
          description: "The number of tables for which the list has no room. Failed tables are listed first."
          type: integer
          minimum: 1
          maximum: 2147483647
        error:
          description: "Why the backup has failed, if no table has the reason."
          type: string
        size_bytes:
          description: "What a restore downloads. Only an incremental backup has this field."
          type: integer
          format: int64
        added_bytes:
          description: "The part of size_bytes that this backup has written."
          type: integer
          format: int64
        series:
          description: "The series of an incremental backup. The backups of a series share the data that has not changed."
          type: string
        read_bytes:
          description: "How much an incremental backup has read from the host's files."
          type: integer
          format: int64
        locked_until:
          description: "Until when the bucket's Object Lock protects the backup."
          type: string
          format: date-time
        warnings:
          type: array
          items:
            type: string
      required:
        - backup_id
        - job_id
        - tables
        - status
    BackupRestore:
      type: object
      properties:
        restore_id:
          description: "The id with which an operator can remove this record."
          type: string
        node:
          description: "The node that runs the restore."
          type: string
        job_id:
          description: "The job on that node. Null if there is none yet."
          type:
            - string
            - "null"
        since:
          description: "When the restore began to use the backup."
          type: string
      required:
        - restore_id
        - node
        - job_id
        - since
    BackupVerification:
      type: object
      properties:
        verified_at:
          type: string
          format: date-time
        node:
          description: "The node that has verified the backup."
          type: string
        backup_id:
          type: string
        token:
          description: "The token in the manifest, which tells this backup from others with its id. Null if the manifest is corrupt."
          type:
            - string
            - "null"
        status:
          type: string
          enum:
            - fine
            - damaged
        depth:
          description: "Present if the last verification has compared only sizes and hashes."
          type: string
          enum:
            - stored
        fine:
          description: "The number of undamaged files."
          type: integer
          format: int64
        missing:
          description: "The number of missing files."
          type: integer
          format: int64
        corrupt:
          description: "The number of corrupt files."
          type: integer
          format: int64
        findings:
          description: "The damaged files, or the first ones if they are many."
          type: array
          items:
            type: object
            properties:
              file:
                description: "The name of the file at the location."
                type: string
              shard_name:
                type: string
              state:
                description: "An unreadable file counts as corrupt."
                type: string
                enum:
                  - missing
                  - corrupt
              reason:
                type: string
            required:
              - file
              - state
              - reason
      required:
        - verified_at
        - node
        - backup_id
        - token
        - status
        - fine
        - missing
        - corrupt
        - findings
    Check:
      type: object
      properties:
        ok:
          description: "Whether the check passes. For a single check, it tells whether the response is 200."
          type: boolean
        status:
          description: "A healthy or degraded check passes, and an unknown one has no result yet. The others fail: hung means that the call has timed out and is still running, and stale that the last result is older than three intervals, or than one interval plus the timeout if that is longer."
          type: string
          enum:
            - healthy
            - degraded
            - unhealthy
            - hung
            - stale
            - unknown
        kind:
          description: "A failed liveness check means that the process needs a restart. A failed readiness check means that the node should get no traffic for now."
          type: string
          enum:
            - liveness
            - readiness
        scope:
          description: "What the check depends on: this process and its machine (local), other members (cluster), or other systems (external)."
          type: string
          enum:
            - local
            - cluster
            - external
        critical:
          description: "Whether a failure of the check fails a probe. Otherwise it only degrades the node."
          type: boolean
        message:
          description: "What the last call has reported. Null if there is nothing, or the caller lacks read permission."
          type:
            - string
            - "null"
        time:
          description: "The time of the last result. Null before the first."
          type:
            - string
            - "null"
          format: date-time
        duration_ms:
          description: "How long the last call took. After a late call has returned, this is its whole duration."
          type:
            - number
            - "null"
        age_ms:
          description: "The age of the last result. Null before the first."
          type:
            - integer
            - "null"
          format: int64
        details:
          description: "The values that the check has reported, and in stack the stack trace of an exception or a hung call. Null if the caller lacks read permission."
          type:
            - object
            - "null"
        code:
          description: "Why the last call gave no result: error if it threw an exception, or timeout if it took too long. Otherwise null."
          anyOf:
            - type: string
              enum:
                - timeout
                - error
            - type: "null"
        paused_by:
          description: "The job that has blocked or closed the engine. While it does so, this check does not fail the liveness probe."
          type: string
        action:
          description: "What to do about a check that fails or is degraded."
          type: string
        link:
          description: "The URL of a page that the host offers for this problem."
          type: string
      required:
        - ok
        - status
        - kind
        - scope
        - critical
        - message
        - time
        - duration_ms
        - age_ms
        - details
        - code
    ClassHistogram:
      type: object
      properties:
        total_bytes:
          description: "Includes the classes that are not listed."
          type: integer
          format: int64
        total_instances:
          type: integer
          format: int64
        total_classes:
          type: integer
          format: int64
        classes:
          type: array
          items:
            type: object
            properties:
              name:
                description: "The class, such as java.lang.String or byte[]."
                type: string
              instances:
                type: integer
                format: int64
              bytes:
                description: "The size of the objects, without those that they refer to."
                type: integer
                format: int64
            required:
              - name
              - instances
              - bytes
      required:
        - total_bytes
        - total_instances
        - total_classes
        - classes
    Client:
      type: object
      properties:
        id:
          description: "Identifies the client by its address, user agent and authenticated name. It is the same after a restart."
          type: string
        address:
          type: string
        user_agent:
          type:
            - string
            - "null"
        principal:
          description: "The authenticated name of the client. Null for an anonymous client."
          type:
            - string
            - "null"
        requests:
          type: integer
          format: int64
        errors:
          description: "The number of requests with a status of 400 or higher, or with an incomplete response."
          type: integer
          format: int64
        bytes_sent:
          description: "The size of all responses, including their headers."
          type: integer
          format: int64
        first_seen:
          type: string
          format: date-time
        last_seen:
          type: string
          format: date-time
        latency_ms:
          description: "The milliseconds from the end of a request's headers to the end of its response."
          "$ref": "#/components/schemas/Latency"
      required:
        - id
        - address
        - user_agent
        - principal
        - requests
        - errors
        - bytes_sent
        - first_seen
        - last_seen
        - latency_ms
    ClientByRoute:
      type: object
      properties:
        id:
          description: "Identifies the client by its address, user agent and authenticated name. It is the same after a restart."
          type: string
        address:
          type: string
        user_agent:
          type:
            - string
            - "null"
        principal:
          description: "The authenticated name of the client. Null for an anonymous client."
          type:
            - string
            - "null"
        requests:
          type: integer
          format: int64
        errors:
          description: "The number of requests with a status of 400 or higher, or with an incomplete response."
          type: integer
          format: int64
        bytes_sent:
          description: "The size of all responses, including their headers."
          type: integer
          format: int64
        first_seen:
          type: string
          format: date-time
        last_seen:
          type: string
          format: date-time
        latency_ms:
          description: "The milliseconds from the end of a request's headers to the end of its response."
          "$ref": "#/components/schemas/Latency"
        routes:
          type: array
          items:
            type: object
            properties:
              route:
                type: string
              requests:
                type: integer
                format: int64
              errors:
                description: "The number of requests with a status of 400 or higher, or with an incomplete response."
                type: integer
                format: int64
              bytes_sent:
                description: "The size of all responses, including their headers."
                type: integer
                format: int64
              first_seen:
                type: string
                format: date-time
              last_seen:
                type: string
                format: date-time
              latency_ms:
                description: "The milliseconds from the end of a request's headers to the end of its response."
                "$ref": "#/components/schemas/Latency"
            required:
              - route
              - requests
              - errors
              - bytes_sent
              - first_seen
              - last_seen
              - latency_ms
      required:
        - id
        - address
        - user_agent
        - principal
        - requests
        - errors
        - bytes_sent
        - first_seen
        - last_seen
        - latency_ms
        - routes
    Clients:
      type: object
      properties:
        clients:
          type: array
          items:
            "$ref": "#/components/schemas/Client"
      required:
        - clients
    ClusterHealth:
      type: object
      properties:
        members:
          description: "The number of members."
          type: integer
          format: int64
        self:
          description: "The address of this node."
          type: string
        not_well:
          description: "The members that have problems."
          type: array
          items:
            "$ref": "#/components/schemas/MemberHealth"
        missing_shards:
          description: "The shards that no reachable member has served for 4 seconds. Finding them needs several members that all report their shards, and ids that run from 0 without gaps. Named shards need a stated total instead, and are only counted."
          "$ref": "#/components/schemas/AffectedShards"
        nodes:
          description: "All members, sorted by address."
          type: array
          items:
            "$ref": "#/components/schemas/MemberRow"
        members_age_seconds:
          description: "How old the list of members and their statuses is, because the host fails or its engine is closed. Absent if the list is current."
          type: integer
          format: int64
      required:
        - members
        - self
        - not_well
        - missing_shards
        - nodes
    Connectivity:
      type: object
      properties:
        status:
          description: "It is unhealthy if a connection that the host requires is offline, and degraded if another one is. Otherwise it is unknown until each connection has a result."
          type: string
          enum:
            - unhealthy
            - degraded
            - unknown
            - healthy
        clients:
          description: "The connections from this node to external systems and other members."
          type: array
          items:
            "$ref": "#/components/schemas/ReachedClient"
      required:
        - status
        - clients
    Evidence:
      type: object
      properties:
        at:
          description: "When the evidence was taken."
          type: string
          format: date-time
        started_at:
          description: "When the sidecar of that process had started."
          type: string
          format: date-time
        causes:
          type: array
          items:
            type: string
            enum:
              - liveness
              - deadlock
        heap:
          type: object
          properties:
            used_bytes:
              description: "Includes garbage."
              type: integer
              format: int64
            committed_bytes:
              type: integer
              format: int64
            max_bytes:
              type: integer
              format: int64
          required:
            - used_bytes
            - committed_bytes
            - max_bytes
        checks:
          description: "The checks that failed or were degraded."
          type: array
          items:
            type: object
            properties:
              name:
                type: string
              status:
                description: "The status as in the probes, such as hung."
                type: string
              message:
                description: "Null if the check has reported none."
                type:
                  - string
                  - "null"
              stack:
                description: "The stack of a hung call or an exception."
                type: array
                items:
                  type: string
            required:
              - name
              - status
              - message
              - stack
        transitions:
          description: "The last changes of health, oldest first."
          type: array
          items:
            type: object
            properties:
              time:
                type: string
                format: date-time
              subject:
                description: "What has changed, such as health or check:NAME."
                type: string
              from:
                description: "The state before the change."
                type: string
              to:
                description: "The state after the change."
                type: string
              reason:
                description: "Null if there is none to report."
                type:
                  - string
                  - "null"
            required:
              - time
              - subject
              - from
              - to
              - reason
        omitted_threads:
          description: "For how many threads the file had no room."
          type: integer
          format: int64
        threads:
          description: "First the deadlocked threads, then the owners of locks that others wait for, those others, and the running ones. A stack that was cut ends with three dots, and a repeated one only names the first thread that has it. Empty if a security manager forbids reading threads."
          type: array
          items:
            "$ref": "#/components/schemas/Thread"
      required:
        - at
        - started_at
        - causes
        - heap
        - checks
        - transitions
        - omitted_threads
        - threads
    Health:
      type: object
      properties:
        ok:
          description: "Whether the node is live, so that it needs no restart."
          type: boolean
        status:
          description: "The node is unhealthy if a critical liveness check fails, or if no check has been scheduled for 60 seconds. It is degraded if another check fails or is degraded, a shard is not healthy or has no leader, or the shard provider keeps failing."
          type: string
          enum:
            - healthy
            - degraded
            - unhealthy
        node_id:
          type: string
        uptime_seconds:
          type: integer
          format: int64
        total_shards:
          description: "The number of shards of all nodes, or of this node if the shards are named. Null if it is unknown."
          type:
            - integer
            - "null"
          format: int64
        active_shards:
          description: "The number of shards that are open on this node. Null if it is unknown."
          type:
            - integer
            - "null"
          format: int64
        checks:
          description: "The checks by name."
          type: object
          additionalProperties:
            "$ref": "#/components/schemas/Check"
        shards:
          description: "The shards of this node, unless the request has shards=false. Null if the list exceeds its time or size limit, and warnings then says why."
          type:
            - array
            - "null"
          items:
            "$ref": "#/components/schemas/Shard"
        warnings:
          description: "What else an operator should know, such as flaws in the host's reports."
          type: array
          items:
            type: string
      required:
        - ok
        - status
        - node_id
        - uptime_seconds
        - total_shards
        - active_shards
        - checks
        - warnings
    Job:
      type: object
      properties:
        id:
          type: string
        type:
          description: "backup and restore make and restore a backup. verify verifies one backup, and scrub all backups at a location. prove runs a test restore, and gc a cleanup. schedule waits for the next scheduled time, so it is usually pending. dropped-table records at a location that the host has dropped a table. backup-shards and prove-shards do one member's share of a cluster's backup or test restore. A host can add its own types."
          type: string
        state:
          type: string
          enum:
            - pending
            - running
            - completed
            - failed
            - canceled
        priority:
          description: "Of the jobs that are due, the one with the lowest number runs first."
          type: integer
          format: int64
        attempts:
          description: "The number of attempts so far. After a temporary error, the job is retried until it has used max_attempts."
          type: integer
          format: int64
        max_attempts:
          type: integer
          format: int64
        waits:
          description: "How often the job has waited, for example for the store, a member or memory. Waiting does not use up attempts."
          type: integer
          format: int64
        progress:
          "$ref": "#/components/schemas/JobProgress"
        last_error:
          description: "The reason for the last failure or wait. Null if there was none."
          type:
            - string
            - "null"
        created_at:
          type: string
          format: date-time
        updated_at:
          type: string
          format: date-time
        finished_at:
          description: "When the job completed, failed or was canceled. Null until then."
          type:
            - string
            - "null"
          format: date-time
        result:
          description: "The outcome of a completed job, as the route that starts the job describes it. Check its status, because a completed backup or restore can be partial. A scrub lists the damaged backups in damaged, and counts in hashed_backups those whose hashes it has compared without unpacking them."
          type:
            - object
            - "null"
        backup_id:
          type: string
        location:
          type: string
        table:
          type: string
        dry_run:
          description: "Present and true if the job only reports what it would do."
          type: boolean
        waits_for_store:
          description: "Present and true while a running job waits for a store that does not answer, or holds up this pending job for that reason."
          type: boolean
        store_fault:
          description: "Present if last_error is a failure to use the store. It is unavailable if the store may come back, local if something else may, such as the node's disk, and refused if waiting does not help."
          type: string
          enum:
            - unavailable
            - local
            - refused
        parent_id:
          description: "The job on this node of which this job is a part."
          type: string
        part_count:
          description: "The number of jobs on this node that are parts of this job."
          type: integer
          format: int64
        parts:
          description: "Up to 20 of these parts, with those that have not completed first."
          type: array
          items:
            "$ref": "#/components/schemas/JobPart"
      required:
        - id
        - type
        - state
        - priority
        - attempts
        - max_attempts
        - waits
        - progress
        - last_error
        - created_at
        - updated_at
        - finished_at
        - result
    JobPart:
      type: object
      properties:
        id:
          type: string
        table:
          type:
            - string
            - "null"
        state:
          type: string
          enum:
            - pending
            - running
            - completed
            - failed
            - canceled
        last_error:
          description: "The reason for the last failure or wait. Null if there was none."
          type:
            - string
            - "null"
      required:
        - id
        - table
        - state
        - last_error
    JobProgress:
      type: object
      properties:
        phase:
          description: "The current step in a few words. Null if the job reports none."
          type:
            - string
            - "null"
        done_bytes:
          description: "The bytes that are done, counted without compression."
          type: integer
          format: int64
        total_bytes:
          description: "All bytes, counted without compression. Null until it is known."
          type:
            - integer
            - "null"
          format: int64
        done_shards:
          type: integer
          format: int64
        total_shards:
          description: "Null until it is known."
          type:
            - integer
            - "null"
          format: int64
        remaining_seconds:
          description: "An estimate. Null until it is known, and while the job does not run."
          type:
            - integer
            - "null"
          format: int64
      required:
        - phase
        - done_bytes
        - total_bytes
        - done_shards
        - total_shards
        - remaining_seconds
    Jobs:
      type: object
      properties:
        jobs:
          type: array
          items:
            "$ref": "#/components/schemas/Job"
        next:
          description: "The cursor of the next page. Null on the last page."
          type:
            - string
            - "null"
      required:
        - jobs
        - next
    Latency:
      type: object
      properties:
        p50:
          description: "The estimated median."
          type: number
        p99:
          description: "The estimated 99th percentile."
          type: number
        max:
          type: number
      required:
        - p50
        - p99
        - max
    Leader:
      type: object
      properties:
        leader:
          description: "The address of the cluster's leader. Null if there is none."
          type:
            - string
            - "null"
        isSelf:
          description: "Whether this node is the leader."
          type: boolean
        age_seconds:
          description: "How old this answer is, because the host is not asked while its engine is closed. Absent if it is current."
          type: integer
          format: int64
      required:
        - leader
        - isSelf
    LevelChange:
      type: object
      properties:
        logger:
          description: "The name of the logger. The root logger is ROOT."
          type: string
        level:
          description: "The level that it has during the change."
          type: string
          enum:
            - trace
            - debug
            - info
            - warn
            - error
            - "off"
        until:
          description: "When the change ends by itself."
          type: string
          format: date-time
      required:
        - logger
        - level
        - until
    ListedBackup:
      type: object
      additionalProperties: {}
      properties:
        backup_id:
          type: string
        timestamp:
          description: "When the backup was requested. If it had to wait for a restore, this is when it began. Null without a readable manifest."
          type:
            - string
            - "null"
          format: date-time
        tables:
          type: array
          items:
            type: string
        location:
          type: string
        status:
          description: "It is completed if all requested tables were backed up, partial if some failed, and damaged if a file is missing, corrupt or unreadable. It is corrupt if the manifest is malformed or has the wrong signature. It is unread if the store did not return the manifest, so the backup may be intact."
          type: string
          enum:
            - completed
            - partial
            - damaged
            - corrupt
            - unread
        verified_at:
          description: "The time of the last verification. Null if there was none."
          type:
            - string
            - "null"
          format: date-time
        depth:
          description: "Present if the last verification has compared only sizes and hashes."
          type: string
          enum:
            - stored
        proven_at:
          description: "When the backup last passed a test restore, or else when a verification last unpacked it. Null if neither has happened."
          type:
            - string
            - "null"
          format: date-time
        proven_by:
          description: "Whether proven_at is the time of a test restore (restore) or of a verification (reading)."
          anyOf:
            - type: string
              enum:
                - restore
                - reading
            - type: "null"
        size_bytes:
          description: "What a restore downloads."
          type:
            - integer
            - "null"
          format: int64
        added_bytes:
          description: "The part of size_bytes that this backup has written."
          type:
            - integer
            - "null"
          format: int64
        series:
          description: "The series of an incremental backup, whose backups share the data that has not changed. Null for a full backup."
          type:
            - string
            - "null"
        writer:
          description: "The name under which a node or a cluster has made the backup. Null if it is unknown."
          type:
            - string
            - "null"
        sequence:
          description: "Orders the backups of one writer without relying on a clock. A later backup has a higher number."
          type:
            - integer
            - "null"
          format: int64
        rule:
          description: "The retention rule that may delete the backup. Null if only an operator may."
          type:
            - string
            - "null"
        retention:
          description: "Why the backup is kept, or when a retention rule may delete it. Null for the backups of other writers."
          type:
            - string
            - "null"
        encrypted:
          description: "Null without a readable manifest."
          type:
            - boolean
            - "null"
        recipients:
          description: "The public keys to which the backup is encrypted."
          type: array
          items:
            type: string
        key_missing:
          description: "Whether this node lacks the private key to restore it."
          type: boolean
        locked_until:
          description: "Until when the bucket's Object Lock protects the backup. Null if it does not."
          type:
            - string
            - "null"
          format: date-time
        error:
          description: "Why the store did not return the manifest."
          type: string
        restores:
          description: "The restores that are using the backup, which protect it from deletion."
          type: array
          items:
            "$ref": "#/components/schemas/BackupRestore"
      required:
        - backup_id
        - timestamp
        - tables
        - location
        - status
        - verified_at
        - proven_at
        - proven_by
        - size_bytes
        - added_bytes
        - series
        - writer
        - sequence
        - rule
        - retention
        - encrypted
        - recipients
        - key_missing
        - locked_until
        - restores
    LivenessFailure:
      type: object
      properties:
        at:
          description: "When the node stopped being live."
          type: string
          format: date-time
        report:
          description: "The response of /ready at that moment, with the stack trace of a hung check."
          "$ref": "#/components/schemas/Readiness"
      required:
        - at
        - report
    LoggerLevels:
      type: object
      properties:
        logger:
          description: "The name of the logger. The root logger is ROOT."
          type: string
        configured:
          description: "Its own level. Null if it inherits one."
          type:
            - string
            - "null"
        effective:
          description: "The level that applies, such as info."
          type: string
      required:
        - logger
        - configured
        - effective
    Loggers:
      type: object
      properties:
        backend:
          description: "What SLF4J is bound to."
          type: string
          enum:
            - logback
            - log4j2
            - jul
        changes:
          description: "All running changes of the process, whatever the filter."
          type: array
          items:
            "$ref": "#/components/schemas/LevelChange"
        total:
          description: "How many loggers match the filter."
          type: integer
          format: int64
        loggers:
          description: "The first 1000 of them by name, those with a level of their own before the others."
          type: array
          items:
            "$ref": "#/components/schemas/LoggerLevels"
      required:
        - backend
        - changes
        - total
        - loggers
    Maintenance:
      type: object
      properties:
        maintenance:
          type: boolean
        reason:
          description: "The reason that the operator has given. Null outside maintenance, and for a caller without read permission."
          type:
            - string
            - "null"
        ready:
          description: "Whether /ready returns 200."
          type: boolean
        not_ready_reasons:
          description: "The reasons that /ready gives, such as gate:maintenance."
          type: array
          items:
            type: string
      required:
        - maintenance
        - reason
        - ready
        - not_ready_reasons
    Member:
      type: object
      properties:
        address:
          type: string
        status:
          description: "A full member is up. One that has joined while others were unreachable is weakly_up, one that leaves and has handed over everything is exiting, and one that was declared dead is down."
          type: string
          enum:
            - joining
            - weakly_up
            - up
            - unreachable
            - leaving
            - exiting
            - down
            - removed
        roles:
          type: array
          items:
            type: string
        uniqueAddress:
          description: "Tells apart the processes that have run at one address."
          type: object
          properties:
            address:
              type: string
            uid:
              description: "A number that changes at each restart of the member. It is 0 if the host has none."
              type: integer
              format: int64
          required:
            - address
            - uid
        version:
          description: "The version of the host's product on the member. Null if it is unknown."
          type:
            - string
            - "null"
        ops_url:
          description: "The URL of the member's sidecar. Null if it is unknown."
          type:
            - string
            - "null"
      required:
        - address
        - status
        - roles
        - uniqueAddress
        - version
        - ops_url
    MemberDetails:
      type: object
      properties:
        ready:
          type: boolean
        takes_traffic:
          description: "Whether /health/quick returns 200."
          type: boolean
        leading:
          description: "The number of shards that this member leads."
          type: integer
          format: int64
        shards_allow_restart:
          description: "Whether this member can stop without risk for a shard. Null if its host does not tell."
          type:
            - boolean
            - "null"
        problems:
          type: array
          items:
            "$ref": "#/components/schemas/MemberProblem"
        led:
          description: "The ids of the shards that this member leads."
          type: string
        named_shards:
          description: "If the shards are named, how many are open, how many of those are not healthy or have no leader, and how many are unavailable."
          type: object
          properties:
            open:
              type: integer
              format: int64
            impaired:
              type: integer
              format: int64
            unavailable:
              type: integer
              format: int64
            total:
              description: "How many shards the cluster should have, if the host states that."
              type: integer
              format: int64
            name_hashes:
              description: "If the host states a total, 8 bytes for each shard that serves requests or recovers, in Base64. Absent if the shards are unknown, or too many to send."
              type: string
          required:
            - open
            - impaired
            - unavailable
        fault_expected:
          description: "True if this member's only fault is normal for now, such as a recovery that has not stalled."
          type: boolean
      required:
        - ready
        - takes_traffic
        - leading
        - shards_allow_restart
        - problems
    MemberHealth:
      type: object
      properties:
        address:
          type: string
        status:
          description: "What the host reports about the member."
          type: string
          enum:
            - joining
            - weakly_up
            - up
            - unreachable
            - leaving
            - exiting
            - down
            - removed
        answers:
          description: "Whether the member's sidecar answers. Also true if the address of that sidecar is unknown."
          type: boolean
        health:
          description: "What the member reports about itself. It is unknown if the member does not tell."
          type: string
          enum:
            - error
            - unhealthy
            - degraded
            - unknown
            - healthy
        message:
          type: string
        shards:
          description: "All shards of a member that is away, or else those that are not healthy or have no leader. Null if they are unknown."
          anyOf:
            - "$ref": "#/components/schemas/AffectedShards"
            - type: "null"
      required:
        - address
        - status
        - answers
        - health
        - message
        - shards
    MemberProblem:
      type: object
      properties:
        reason:
          description: "A code for the problem, such as check:disk or no_answer."
          type: string
        message:
          type: string
        action:
          description: "What to do about it. Empty if nothing is known."
          type: string
        link:
          description: "The URL of a page that the host offers for this problem. It may be empty."
          type: string
        since:
          description: "When the problem began or changed its severity."
          type: string
          format: date-time
        since_exact:
          description: "False if the problem may be older than since."
          type: boolean
        redacted_message:
          description: "What to show instead of the message to a client that may not see the text of an exception."
          type: string
      required:
        - reason
        - message
        - action
        - link
    MemberRow:
      type: object
      properties:
        address:
          type: string
        status:
          description: "What the host reports about the member."
          type: string
          enum:
            - joining
            - weakly_up
            - up
            - unreachable
            - leaving
            - exiting
            - down
            - removed
        answers:
          description: "Whether the member's sidecar answers. Also true if the address of that sidecar is unknown."
          type: boolean
        health:
          description: "What the member reports about itself. It is unknown if the member does not tell."
          type: string
          enum:
            - error
            - unhealthy
            - degraded
            - unknown
            - healthy
        ready:
          description: "Whether its /ready returns 200. Null if the member does not tell."
          type:
            - boolean
            - "null"
        restart_safe:
          description: "Whether it can safely stop now. This can lag behind its /cluster/restart-safety by a few seconds. Null if the member does not tell."
          type:
            - boolean
            - "null"
        leading:
          description: "The number of shards that it leads. Null if the member does not tell."
          type:
            - integer
            - "null"
          format: int64
        open:
          description: "The number of its open shards. Null if the member does not tell."
          type:
            - integer
            - "null"
          format: int64
        impaired:
          description: "The number of its shards that are not healthy or have no leader. Null if the member does not tell."
          type:
            - integer
            - "null"
          format: int64
        takes_traffic:
          description: "Whether its /health/quick returns 200. Null if the member does not tell."
          type:
            - boolean
            - "null"
        away:
          description: "True if the member does not answer, or if the cluster reports it as unreachable, down or removed."
          type: boolean
      required:
        - address
        - status
        - answers
        - health
        - ready
        - restart_safe
        - leading
        - open
        - impaired
        - takes_traffic
        - away
    MemberSummary:
      type: object
      properties:
        health:
          type: string
          enum:
            - error
            - unhealthy
            - degraded
            - unknown
            - healthy
        message:
          type: string
        checks_pass:
          description: "Whether all checks are healthy."
          type: boolean
        shards:
          description: "Null if the shards are unknown, or too many to send."
          anyOf:
            - "$ref": "#/components/schemas/ShardSummary"
            - type: "null"
        details:
          anyOf:
            - "$ref": "#/components/schemas/MemberDetails"
            - type: "null"
      required:
        - health
        - message
        - checks_pass
        - shards
        - details
    Members:
      type: object
      properties:
        selfAddress:
          description: "The address of this node."
          type: string
        leader:
          description: "The address of the cluster's leader. Null if there is none."
          type:
            - string
            - "null"
        members:
          type: array
          items:
            "$ref": "#/components/schemas/Member"
        age_seconds:
          description: "How old this answer is, because the host is not asked while its engine is closed. Absent if it is current."
          type: integer
          format: int64
      required:
        - selfAddress
        - leader
        - members
    NamedCheck:
      type: object
      properties:
        name:
          type: string
        ok:
          description: "Whether the check passes. For a single check, it tells whether the response is 200."
          type: boolean
        status:
          description: "A healthy or degraded check passes, and an unknown one has no result yet. The others fail: hung means that the call has timed out and is still running, and stale that the last result is older than three intervals, or than one interval plus the timeout if that is longer."
          type: string
          enum:
            - healthy
            - degraded
            - unhealthy
            - hung
            - stale
            - unknown
        kind:
          description: "A failed liveness check means that the process needs a restart. A failed readiness check means that the node should get no traffic for now."
          type: string
          enum:
            - liveness
            - readiness
        scope:
          description: "What the check depends on: this process and its machine (local), other members (cluster), or other systems (external)."
          type: string
          enum:
            - local
            - cluster
            - external
        critical:
          description: "Whether a failure of the check fails a probe. Otherwise it only degrades the node."
          type: boolean
        message:
          description: "What the last call has reported. Null if there is nothing, or the caller lacks read permission."
          type:
            - string
            - "null"
        time:
          description: "The time of the last result. Null before the first."
          type:
            - string
            - "null"
          format: date-time
        duration_ms:
          description: "How long the last call took. After a late call has returned, this is its whole duration."
          type:
            - number
            - "null"
        age_ms:
          description: "The age of the last result. Null before the first."
          type:
            - integer
            - "null"
          format: int64
        details:
          description: "The values that the check has reported, and in stack the stack trace of an exception or a hung call. Null if the caller lacks read permission."
          type:
            - object
            - "null"
        code:
          description: "Why the last call gave no result: error if it threw an exception, or timeout if it took too long. Otherwise null."
          anyOf:
            - type: string
              enum:
                - timeout
                - error
            - type: "null"
        paused_by:
          description: "The job that has blocked or closed the engine. While it does so, this check does not fail the liveness probe."
          type: string
        action:
          description: "What to do about a check that fails or is degraded."
          type: string
        link:
          description: "The URL of a page that the host offers for this problem."
          type: string
      required:
        - name
        - ok
        - status
        - kind
        - scope
        - critical
        - message
        - time
        - duration_ms
        - age_ms
        - details
        - code
    NewLevelChange:
      type: object
      properties:
        logger:
          description: "The name of the logger. The root logger is ROOT."
          type: string
        level:
          description: "The level that it has during the change."
          type: string
          enum:
            - trace
            - debug
            - info
            - warn
            - error
            - "off"
        until:
          description: "When the change ends by itself."
          type: string
          format: date-time
        warning:
          description: "Says so if no such logger is known yet."
          type:
            - string
            - "null"
      required:
        - logger
        - level
        - until
        - warning
    NotReadyReason:
      type: object
      properties:
        reason:
          description: "One of the reasons, such as check:disk."
          type: string
        message:
          type: string
        action:
          description: "What to do about it."
          type: string
        link:
          description: "The URL of a page that the host offers for this problem."
          type: string
      required:
        - reason
        - message
    PreviousRun:
      type: object
      properties:
        ended:
          description: "It is in_order after a normal shutdown, killed after a kill or a crash, and unknown if the file that records this is damaged."
          type: string
          enum:
            - in_order
            - killed
            - unknown
        at:
          description: "When the process ended, or was last seen running. Null if that is unknown."
          type:
            - string
            - "null"
          format: date-time
        last_liveness_failure:
          description: "The last time that a liveness check failed in that process. Null if the process was always live."
          anyOf:
            - "$ref": "#/components/schemas/LivenessFailure"
            - type: "null"
      required:
        - ended
        - at
        - last_liveness_failure
    Problem:
      type: object
      properties:
        error:
          description: "What has happened, and what to do. It never contains a stack trace."
          type: string
        status:
          type: integer
          minimum: 400
          maximum: 599
        request_id:
          description: "Search the node's log for this id to learn more. A client can choose it with the header X-Request-Id."
          type: string
      required:
        - error
        - status
        - request_id
    Progress:
      type: object
      properties:
        done:
          description: "How much work is done, in a unit that the host chooses."
          type: integer
          format: int64
        total:
          description: "All work, in the same unit. Null if it is unknown."
          type:
            - integer
            - "null"
          format: int64
        phase:
          description: "What the node is doing now."
          type: string
      required:
        - done
        - total
        - phase
    ReachedClient:
      type: object
      properties:
        name:
          description: "The name of the external system, or the address of the member."
          type: string
        kind:
          description: "It is peer for another member. For an external system it is dependency, or a word of the host's choice."
          type: string
        url:
          type:
            - string
            - "null"
        status:
          description: "The result of the last test, or unknown before the first. The sidecar tests each connection every 2 seconds, which is also the timeout, and one failure makes it offline."
          type: string
          enum:
            - online
            - offline
            - unknown
        latency_ms:
          description: "How long the last test took. Null unless the status is online."
          type:
            - number
            - "null"
        last_success:
          description: "When a test last succeeded. Null if none has."
          type:
            - string
            - "null"
          format: date-time
        message:
          description: "What the last test has reported. Null if there is nothing, or the caller lacks read permission."
          type:
            - string
            - "null"
        age_ms:
          description: "The age of the last result. Null before the first."
          type:
            - integer
            - "null"
          format: int64
      required:
        - name
        - kind
        - url
        - status
        - latency_ms
        - last_success
        - message
        - age_ms
    Readiness:
      type: object
      properties:
        ok:
          description: "Whether the node is ready."
          type: boolean
        status:
          type: string
          enum:
            - ready
            - not_ready
        reasons:
          description: "Why the probe fails: starting, draining, gate:NAME, check:NAME, pause:ID, shards or monitor_stalled. The last means that no check has been scheduled for 5 seconds."
          type: array
          items:
            type: string
        progress:
          description: "The progress of the first closed gate that reports one. Null if there is no such gate."
          anyOf:
            - "$ref": "#/components/schemas/Progress"
            - type: "null"
        checks:
          description: "The checks by name."
          type: object
          additionalProperties:
            "$ref": "#/components/schemas/Check"
        warnings:
          type: array
          items:
            type: string
        problems:
          description: "Explains each reason while the node is not ready. It needs read permission."
          type: array
          items:
            "$ref": "#/components/schemas/NotReadyReason"
      required:
        - ok
        - status
        - reasons
        - progress
        - checks
        - warnings
    Regions:
      type: object
      properties:
        typeName:
          description: "The type of shards that the request has named."
          type: string
        regions:
          description: "The members, each with its shards of this type."
          type: array
          items:
            type: object
            properties:
              address:
                type: string
              shards:
                description: "The ids of the shards on this member."
                type: array
                items:
                  type: integer
                  format: int64
              shardNames:
                description: "The names of these shards by id, if they have names."
                type: object
                additionalProperties:
                  type: string
            required:
              - address
              - shards
      required:
        - typeName
        - regions
    Registry:
      type: object
      properties:
        routes:
          type: array
          items:
            type: object
            properties:
              method:
                type: string
              path:
                type: string
              class:
                description: "Who may call the route if authentication is on. P is a probe, R needs read permission, and W needs write permission."
                type: string
                enum:
                  - P
                  - R
                  - W
              enabled:
                description: "False for an optional route that the host has not enabled."
                type: boolean
              summary:
                type: string
              requests_total:
                description: "The number of answered requests, including refused ones. HEAD counts as GET."
                type: integer
                format: int64
            required:
              - method
              - path
              - class
              - enabled
              - summary
              - requests_total
      required:
        - routes
    RestartSafety:
      type: object
      properties:
        safe:
          description: "Whether this node can stop now without any of the risks."
          type: boolean
        risks:
          description: "What would be at risk if this node stopped now. A shard that is not movable is not at risk if its replica on this node has already stopped. No shard is listed for the only remaining member of a cluster, or for a node with singleNode(true) and no cluster, although its data is unavailable while it is down. A node that has singleNode(false), or reports a remote replica or a movable shard, never counts as the only one."
          type: object
          properties:
            quorum_loss:
              description: "The ids of the shards that would lose the majority of their voters. A voter that lags behind still counts."
              type: array
              items:
                type: integer
                format: int64
            offline:
              description: "The ids of the shards that would go offline, because no other node has a replica in sync."
              type: array
              items:
                type: integer
                format: int64
            below_min_in_sync:
              description: "The ids of the shards that would refuse writes, because too few replicas would be in sync."
              type: array
              items:
                type: integer
                format: int64
            single_replica:
              description: "The ids of the shards whose only replica is on this node."
              type: array
              items:
                type: integer
                format: int64
            no_ready_member:
              description: "The ids of the movable shards, unless another member is known to be up and ready."
              type: array
              items:
                type: integer
                format: int64
            members_not_ready:
              description: "The members to wait for, because they are less ready than this node, judged by /ready and /health/quick. Equally unready members do not wait for each other, and one that does not report its readiness counts as ready. A member that becomes unreachable is listed for 12 seconds, until the shard states reflect its absence. With named shards or without any, it stays listed until it returns or is declared down."
              type: array
              items:
                type: string
          required:
            - quorum_loss
            - offline
            - below_min_in_sync
            - single_replica
            - members_not_ready
        shard_names:
          description: "The names of the first 1000 shards of each risk, by id. /health has the names of all shards."
          type: object
          additionalProperties:
            type: string
        recovered_percent:
          description: "The share of this node's replicas that are in sync, which stays below 100 until the node has first been ready, and is 0 while its engine is closed. After a restart, wait until the node is ready and reports 100 before you restart the next one."
          type: number
        problems:
          description: "Explains each risk. Absent if the node is safe."
          type: array
          items:
            type: object
            properties:
              reason:
                description: "The name of a list in risks, replicas_unknown if the host's report has lost replicas, or engine_closed if a job has closed the engine. With these two, risks may lack shards."
                type: string
              message:
                type: string
              action:
                description: "What to do about it."
                type: string
            required:
              - reason
              - message
              - action
        shards:
          description: "The shards that the parameter shards names."
          type: array
          items:
            "$ref": "#/components/schemas/ShardReplicas"
      required:
        - safe
        - risks
        - recovered_percent
    RestoreOrdered:
      type: object
      properties:
        job_id:
          description: "The job that does the work. The header Location has its path. Null for a dry run that needs no job."
          type:
            - string
            - "null"
        tables:
          type: array
          items:
            type: object
            properties:
              name:
                description: "The name that the table has after the restore."
                type: string
              status:
                description: "It is triggered if the table is to be restored, and skipped if it stays as it is."
                type: string
                enum:
                  - triggered
                  - skipped
                  - failed
              error:
                description: "Why the table cannot be restored. Otherwise null."
                type:
                  - string
                  - "null"
              replaces:
                description: "In a dry run, whether the restore would replace an existing table."
                type: boolean
              set_aside:
                description: "In a dry run, the directory of the node that would get a copy of the replaced table. In the job's result, this field names the copy itself. Only tables in directories are set aside."
                type: string
            required:
              - name
              - status
              - error
        status:
          description: "It is triggered if a job has started, and checked after a dry run without a job."
          type: string
          enum:
            - triggered
            - checked
        omitted:
          description: "The number of tables for which the list has no room."
          type: integer
          minimum: 1
          maximum: 2147483647
        download_bytes:
          description: "In a dry run, how much the restore would download."
          type: integer
          format: int64
        restored_bytes:
          description: "In a dry run, the size of the tables after unpacking."
          type: integer
          format: int64
        usable_bytes:
          description: "In a dry run, the free space for the tables. Null if it is unknown."
          type:
            - integer
            - "null"
          format: int64
        estimated_seconds:
          description: "In a dry run, how long the restore would take. Null until this process has measured a comparable job, and if the restore would have to wait."
          type:
            - integer
            - "null"
          format: int64
        warnings:
          description: "Names a backup or member that the restore must wait for, the replaced tables that would be removed at once for lack of space, and the unknown names that the node has ignored."
          type: array
          items:
            type: string
      required:
        - job_id
        - tables
        - status
    Root:
      type: object
      properties:
        message:
          type: string
        node_id:
          type: string
        version:
          description: "The version of the host's product."
          type: string
        routes:
          type: array
          items:
            type: object
            properties:
              path:
                type: string
              methods:
                type: array
                items:
                  type: string
              summary:
                type: string
            required:
              - path
              - methods
              - summary
      required:
        - message
        - node_id
        - version
        - routes
    Secret:
      type: object
      properties:
        key:
          type: string
        status:
          description: "Whether the secret is in the keystore, in the environment, or in both. The keystore takes precedence."
          type: string
          enum:
            - configured_keystore
            - configured_env
            - configured_both
        env_var:
          description: "The name of the environment variable that can provide the secret."
          type: string
        created_at:
          description: "When the secret was first stored in the keystore. Null if it is not there."
          type:
            - string
            - "null"
          format: date-time
        updated_at:
          description: "When the secret was last stored in the keystore. Null if it is not there."
          type:
            - string
            - "null"
          format: date-time
      required:
        - key
        - status
        - env_var
        - created_at
        - updated_at
    Secrets:
      type: object
      properties:
        secrets:
          type: array
          items:
            "$ref": "#/components/schemas/Secret"
      required:
        - secrets
    Shard:
      type: object
      properties:
        id:
          type: integer
          format: int64
        name:
          type: string
        status:
          description: "A degraded shard serves requests with restrictions. An unavailable one serves none, which includes a shard that is recovering."
          type: string
          enum:
            - healthy
            - degraded
            - unavailable
        is_leader:
          description: "Whether this node leads the shard."
          type: boolean
        raft_term:
          description: "The number of the shard's current leader election. Null if the host reports none."
          type:
            - integer
            - "null"
          format: int64
        commit_index:
          description: "The position of the last committed entry in the shard's log. Null if the host reports none."
          type:
            - integer
            - "null"
          format: int64
        last_applied:
          description: "The position of the last log entry that this node has applied. Null if the host reports none."
          type:
            - integer
            - "null"
          format: int64
        progress:
          description: "Present while the shard is recovering."
          "$ref": "#/components/schemas/ShardProgress"
        reason:
          description: "The host's reason for the status. It needs read permission."
          type: string
      required:
        - id
        - status
        - is_leader
        - raft_term
        - commit_index
        - last_applied
    ShardProgress:
      type: object
      properties:
        done:
          description: "How much work is done, in a unit that the host chooses."
          type: integer
          format: int64
        total:
          description: "All work, in the same unit. Null if it is unknown."
          type:
            - integer
            - "null"
          format: int64
      required:
        - done
        - total
    ShardReplicas:
      type: object
      properties:
        id:
          type: integer
          format: int64
        leadership:
          description: "Whether this node leads the shard (local), another one does (remote), or none does. Null if the host does not report the shard."
          anyOf:
            - type: string
              enum:
                - local
                - remote
                - none
            - type: "null"
        leader:
          description: "The address of the leader if it is remote and known. Otherwise null."
          type:
            - string
            - "null"
        in_sync:
          description: "The number of replicas that are in sync."
          type: integer
          format: int64
        behind:
          description: "The number of replicas that lag behind."
          type: integer
          format: int64
        offline:
          description: "The number of replicas that are offline."
          type: integer
          format: int64
        partial:
          description: "True if the host does not tell how many replicas are not in sync."
          type: boolean
        movable:
          description: "True if another member can take over the shard."
          type: boolean
      required:
        - id
        - leadership
        - leader
        - in_sync
        - behind
        - offline
    ShardSummary:
      type: object
      properties:
        total:
          description: "The number of shards of all members."
          type: integer
          format: int64
        open:
          description: "The ids of the shards that are open on this member."
          type: string
        impaired:
          description: "The ids of those that are not healthy or have no leader."
          type: string
        unavailable:
          description: "The ids of those that serve no requests."
          type: string
        names:
          description: "The names of the first shards by id."
          type: object
          additionalProperties:
            type: string
      required:
        - total
        - open
        - impaired
        - unavailable
        - names
    Startup:
      type: object
      properties:
        ok:
          description: "Whether the node is started."
          type: boolean
        status:
          type: string
          enum:
            - started
            - starting
        reasons:
          description: "Why the probe fails: starting, draining, gate:NAME, check:NAME, pause:ID, shards or monitor_stalled. The last means that no check has been scheduled for 5 seconds."
          type: array
          items:
            type: string
        progress:
          description: "The progress of the first closed gate that reports one. Null if there is no such gate."
          anyOf:
            - "$ref": "#/components/schemas/Progress"
            - type: "null"
      required:
        - ok
        - status
        - reasons
        - progress
    Status:
      type: object
      properties:
        health:
          description: "The first of these that applies to the node or its cluster. It is error if the shard provider fails, a shard is available on no reachable member, or none of this node's shards is available and not all of them are recovering. It is unhealthy or degraded as in /health. It is unknown if a check or the shards have no result yet, or a member does not report its health. Otherwise it is healthy."
          type: string
          enum:
            - error
            - unhealthy
            - degraded
            - unknown
            - healthy
        message:
          type: string
        auth_enabled:
          type: boolean
        swarm_mode:
          description: "True for a single node, and false for one of several."
          type: boolean
        secret_store:
          type: object
          properties:
            stale:
              description: "True if the keystore cannot be read, so that the node's secrets may be outdated."
              type: boolean
          required:
            - stale
        node_id:
          type: string
        version:
          description: "The version of the host's product."
          type: string
        outrigger_version:
          type: string
        run_id:
          description: "A random id that changes with each start of the sidecar."
          type: string
        uptime_seconds:
          type: integer
          format: int64
        lifecycle:
          description: "A node is starting until each gate has been open once, and draining before it shuts down. With leave_failed, its removal from the cluster has failed, and POST /cluster/leave can be sent again."
          type: string
          enum:
            - starting
            - running
            - draining
            - closed
            - leave_failed
        cluster:
          description: "Null without a cluster, and until the cluster's state is known."
          anyOf:
            - "$ref": "#/components/schemas/ClusterHealth"
            - type: "null"
        ready:
          description: "Whether /ready returns 200."
          type: boolean
        may_write:
          description: "Whether the caller has write permission."
          type: boolean
        maintenance:
          description: "Whether the node is in maintenance. Absent unless the host has enabled /admin/maintenance."
          type: boolean
        headline:
          description: "A notice to read before all else, such as that the node may have lost its data."
          type: string
        problems:
          description: "The problems anywhere in the cluster, with root causes first. It needs read permission."
          type: array
          items:
            "$ref": "#/components/schemas/StatusProblem"
        previous_run:
          description: "How the previous process ended. It needs read permission, and a host that calls runFile with a directory that survives restarts."
          "$ref": "#/components/schemas/PreviousRun"
        shards:
          description: "Counts this node's shards. Absent if none are known."
          "$ref": "#/components/schemas/StatusShards"
        short_message:
          description: "What message adds to the other fields, such as maintenance and problems. It may be empty."
          type: string
        live:
          description: "Whether /health returns 200."
          type: boolean
        takes_traffic:
          description: "Whether /health/quick returns 200."
          type: boolean
        traffic_reasons:
          description: "Why /health/quick returns 503. These are reasons of /ready, or member_not_up or quick_shard."
          type: array
          items:
            type: string
        traffic_message:
          description: "Explains traffic_reasons while there are any. It needs read permission."
          type: string
      required:
        - health
        - message
        - auth_enabled
        - swarm_mode
        - secret_store
        - node_id
        - version
        - outrigger_version
        - run_id
        - uptime_seconds
        - lifecycle
        - cluster
        - ready
        - may_write
        - short_message
        - live
        - takes_traffic
        - traffic_reasons
    StatusProblem:
      type: object
      properties:
        reason:
          description: "A code for the problem, such as check:disk or no_answer."
          type: string
        message:
          type: string
        action:
          description: "What to do about it. Empty if nothing is known."
          type: string
        link:
          description: "The URL of a page that the host offers for this problem. It may be empty."
          type: string
        since:
          description: "When the problem began or changed its severity."
          type: string
          format: date-time
        since_exact:
          description: "False if the problem may be older than since."
          type: boolean
        member:
          description: "The member that has the problem. Null if it concerns the whole cluster."
          type:
            - string
            - "null"
        cause:
          description: "Why the member does not answer, if that is known."
          type: string
      required:
        - reason
        - message
        - action
        - link
        - member
    StatusShards:
      type: object
      properties:
        named:
          description: "True if the shards are known by their names. Otherwise they have ids that are the same on all nodes."
          type: boolean
        total:
          description: "The number of shards of all nodes. If the shards are named, it counts those of this node."
          type: integer
          format: int64
        conditions:
          description: "How many of this node's shards are in each condition. Each shard is in exactly one: unavailable (and not recovering), recovering, degraded, leaderless (and otherwise healthy) or healthy."
          type: object
          properties:
            unavailable:
              type: integer
              format: int64
            recovering:
              type: integer
              format: int64
            degraded:
              type: integer
              format: int64
            leaderless:
              type: integer
              format: int64
            healthy:
              type: integer
              format: int64
          required:
            - unavailable
            - recovering
            - degraded
            - leaderless
            - healthy
        only_recovering:
          description: "True if a recovery that has not stalled is this node's only fault."
          type: boolean
      required:
        - named
        - total
        - conditions
        - only_recovering
    StoredEvidence:
      type: object
      properties:
        evidence:
          type: array
          items:
            "$ref": "#/components/schemas/Evidence"
        warnings:
          description: "Names each file that cannot be read."
          type: array
          items:
            type: string
      required:
        - evidence
        - warnings
    Thread:
      type: object
      properties:
        id:
          type: integer
          format: int64
        name:
          type: string
        state:
          description: "The state of the Java thread in lower case, such as runnable or timed_waiting."
          type: string
        daemon:
          type: boolean
        deadlocked:
          type: boolean
        lock:
          description: "The object that the thread waits for. Null if there is none."
          type:
            - string
            - "null"
        lock_owner:
          description: "The id of the thread that owns this lock. Null if there is none."
          type:
            - integer
            - "null"
          format: int64
        stack:
          description: "The stack trace, with the innermost call first."
          type: array
          items:
            type: string
      required:
        - id
        - name
        - state
        - daemon
        - deadlocked
        - lock
        - lock_owner
        - stack
    Threads:
      type: object
      properties:
        deadlocked:
          description: "The ids of the threads that are in a deadlock."
          type: array
          items:
            type: integer
            format: int64
        threads:
          type: array
          items:
            "$ref": "#/components/schemas/Thread"
      required:
        - deadlocked
        - threads
    Transition:
      type: object
      properties:
        time:
          type: string
          format: date-time
        subject:
          description: "What has changed: lifecycle, health, ready, traffic or check:NAME."
          type: string
        from:
          description: "The state before the change."
          type: string
        to:
          description: "The state after the change."
          type: string
        reason:
          description: "The cause of the change. Null if there is none to report."
          type:
            - string
            - "null"
        stack:
          description: "The stack trace of a hung check. It is empty for other changes."
          type: array
          items:
            type: string
      required:
        - time
        - subject
        - from
        - to
        - reason
        - stack
    Transitions:
      type: object
      properties:
        transitions:
          type: array
          items:
            "$ref": "#/components/schemas/Transition"
      required:
        - transitions
  securitySchemes:
    bearer:
      type: http
      description: "A token with the permission read or write. Write includes read. Unless the host checks tokens itself, a token may also be the password of Basic authentication, and then only reads."
      scheme: bearer
