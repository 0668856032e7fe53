openapi: "3.1.0"
info:
  title: "Outrigger ops sidecar"
  version: "0.6.0"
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
          description: "Returns the status of the node and its cluster as text."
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
          description: "Returns 404 instead of 503 if draining is the only reason."
          schema:
            type: string
            enum:
              - "404"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for a change."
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
          description: "Omits the list of shards."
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
        - name: limit
          in: query
          description: "The maximum number of shards."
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
          description: "Evaluates only these checks."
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
          description: "Returns text, with one line for each check."
          schema:
            type: string
        - name: degraded
          in: query
          description: "Returns 429 instead of 200 if the node is degraded."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for a change."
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
          description: "shard_status, limit or after is invalid."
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
          description: "Omits the list of shards."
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
        - name: limit
          in: query
          description: "The maximum number of shards."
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
          description: "Evaluates only these checks."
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
          description: "Returns text, with one line for each check."
          schema:
            type: string
        - name: degraded
          in: query
          description: "Returns 429 instead of 200 if the node is degraded."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for a change."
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
          description: "shard_status, limit or after is invalid."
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
          description: "Returns 404 instead of 503 if draining is the only reason."
          schema:
            type: string
            enum:
              - "404"
        - name: only
          in: query
          description: "Evaluates only these checks."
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
          description: "Returns text, with one line for each check."
          schema:
            type: string
        - name: degraded
          in: query
          description: "Returns 429 instead of 200 if the node is degraded."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for a change."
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
          description: "Returns 404 instead of 503 if draining is the only reason."
          schema:
            type: string
            enum:
              - "404"
        - name: only
          in: query
          description: "Evaluates only these checks."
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
          description: "Returns text, with one line for each check."
          schema:
            type: string
        - name: degraded
          in: query
          description: "Returns 429 instead of 200 if the node is degraded."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for a change."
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
      tags:
        - health
      parameters:
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for a change."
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
          description: "The call to the host timed out or failed."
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
          description: "The call to the host timed out or failed."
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
          description: "The call to the host timed out or failed."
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
      tags:
        - cluster
      parameters:
        - name: shards
          in: query
          description: "Adds leader and replicas of the shards with these ids, such as 0,1,7."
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
      tags:
        - cluster
      parameters:
        - name: force
          in: query
          description: "Leaves even if that puts shards at risk."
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
          description: "A shard would be at risk, or another member is not ready."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The call to the host timed out or failed."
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
          description: "The call to the host timed out or failed."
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
          description: "The known clients, the most recent first."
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
  /admin/transitions:
    get:
      operationId: get_admin_transitions
      summary: "The latest changes of health, with their causes"
      tags:
        - diagnostics
      responses:
        "200":
          description: "The latest changes, oldest first."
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
      summary: "Records the process with Java Flight Recorder, and returns the recording"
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
                  type: integer
                  minimum: 1
                  maximum: 300
              required:
                - seconds
      responses:
        "200":
          description: "The recording, sent when the requested time has passed."
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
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
          description: "Another recording is running, or a recording of the host includes the environment or the command line."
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
          description: "The JVM does not have the module jdk.jfr."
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
          description: "The status of the node and its cluster."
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
          description: "The secret is deleted."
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
      description: "The body {} backs up all tables under a new id. The location defaults to that of the node's only policy, or to its only root if it has no policy. The job continues if the client disconnects. If the request names a retention rule, that rule may delete the backup later. Otherwise it stays until an operator deletes it."
      tags:
        - backups
      parameters:
        - name: wait
          in: query
          description: "Seconds to wait for the end of the job. Default: 600."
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
                  type: string
                location:
                  type: string
                table_names:
                  type: array
                  items:
                    type: string
                rule:
                  type: string
      responses:
        "200":
          description: "The backup exists, with all tables or some. omitted counts tables that this response does not list."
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
          description: "The jobs, newest first. The field next is null on the last page."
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
          description: "The events state, progress and log, and finally end. If Last-Event-ID is missing or too old, the first event has the whole job."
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
      description: "A pending job is canceled at once. A running job is asked to stop."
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
      description: "The job is due at once, and its count of attempts is reset."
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
          description: "The location of the backups. Default: all locations that this node knows."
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
          description: "Accepts a list that lacks the changes of other nodes in the last minute. Has no effect with location."
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "200":
          description: "The backups, newest first. Each has the version of the product in <product>_version, and in locked_until the time until which Object Lock protects it, or null. size_bytes is what a restore downloads, added_bytes the part of it that this backup has written, and series names the incremental backups that share pieces; it is null for a full backup. An empty list names the locations below it that have backups in locations_below; locations_below_complete is false if not all were searched."
          content:
            application/json:
              schema:
                type: object
                properties:
                  backups:
                    type: array
                    items: {}
                  truncated:
                    type: boolean
                  next:
                    type:
                      - string
                      - "null"
                  locations:
                    type: array
                    items:
                      type: object
                      properties:
                        location:
                          type: string
                        error:
                          type:
                            - string
                            - "null"
                      required:
                        - location
                        - error
                  locations_below:
                    type: array
                    items:
                      type: string
                  locations_below_complete:
                    type: boolean
                  next_backup_at:
                    type:
                      - string
                      - "null"
                    format: date-time
                  next_backup_local:
                    type: string
                  paused:
                    type: boolean
                  policies:
                    type: array
                    items:
                      type: object
                      properties:
                        location:
                          type: string
                        summary:
                          type: string
                        next_times:
                          type: array
                          items:
                            type: string
                        frequency:
                          type: string
                        reach:
                          type: string
                        warnings:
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
                    type: string
                  restored_at:
                    type:
                      - string
                      - "null"
                    format: date-time
                  replacement:
                    type: object
                    properties:
                      message:
                        type: string
                      since:
                        type: string
                        format: date-time
                      backups:
                        type: array
                        items:
                          type: object
                          properties:
                            writer:
                              type:
                                - string
                                - "null"
                            backup_id:
                              type: string
                            location:
                              type: string
                            timestamp:
                              type: string
                              format: date-time
                            size_bytes:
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
                        type: integer
                        format: int64
                      unreadable:
                        type: integer
                        format: int64
                      new_data:
                        type: boolean
                    required:
                      - message
                      - since
                      - backups
                      - more_writers
                      - unreadable
                      - new_data
                  latest_failure:
                    type: string
                  latest_failure_at:
                    type: string
                    format: date-time
                  latest_failure_location:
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
          description: "Deletes the last good copies of tables, and the backups kept for changed files, too."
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
                    type: string
                  status:
                    type: string
                    enum:
                      - running
                  warnings:
                    type: array
                    items:
                      type: string
                required:
                  - job_id
                  - status
        "400":
          description: "The request is malformed, a name is misspelt or misplaced, or two values of dry_run differ."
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
      description: "The location defaults to that of the node's only policy, or to its only root if it has no policy."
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
                  manifest: {}
                  verification: {}
                  retention:
                    type:
                      - string
                      - "null"
                  restores:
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
          description: "The request is malformed, a name is misspelt or misplaced, or two values of dry_run differ."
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
      summary: "Removes the marker of an abandoned restore"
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
      description: "The location defaults to that of the node's only policy, or to its only root if it has no policy."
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
      description: "The location defaults to that of the node's only policy, or to its only root if it has no policy."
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
                    type: string
                  status:
                    type: string
                    enum:
                      - running
                  warnings:
                    type: array
                    items:
                      type: string
                required:
                  - job_id
                  - status
        "400":
          description: "The request is malformed, a name is misspelt or misplaced, or two values of dry_run differ."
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
      description: "Deletes and records nothing. Each value replaces that of the running node, and none removes it. The location defaults to that of the node's only policy, or to its only root if it has no policy."
      tags:
        - backups
      parameters:
        - name: location
          in: query
          description: "The location of the backups."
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
          description: "The backups of this node's writer, newest first. Each list has at most 1000. settings is null if no rule remains."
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
                    type:
                      - string
                      - "null"
                  delete_count:
                    type: integer
                    format: int64
                  keep_count:
                    type: integer
                    format: int64
                  delete:
                    type: array
                    items:
                      type: object
                      properties:
                        backup_id:
                          type: string
                        timestamp:
                          type: string
                          format: date-time
                      required:
                        - backup_id
                        - timestamp
                  keep:
                    type: array
                    items:
                      type: object
                      properties:
                        backup_id:
                          type: string
                        timestamp:
                          type: string
                          format: date-time
                        reason:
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
          description: "Retention rules may delete the copies of the table in these backups. At most 500 are listed."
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
                    type: array
                    items:
                      type: string
                  retention:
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
          description: "The location defaults to that of the node's only policy, or to its only root if it has no policy."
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
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        table:
                          type: string
                        version:
                          type: string
                        kept_backups:
                          type:
                            - array
                            - "null"
                          items:
                            type: string
                        change:
                          type:
                            - object
                            - "null"
                          properties:
                            shard:
                              type: integer
                              format: int64
                            count:
                              type: integer
                              format: int64
                            files:
                              type: array
                              items:
                                type: string
                            earlier_backup:
                              type: string
                            found_by:
                              type: string
                            node:
                              type: string
                            time:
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
          description: "The records have another version."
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
  /api/v1/replacement:
    get:
      operationId: get_api_v1_replacement
      summary: "The backups that this node's present data has not made, and that it may need"
      tags:
        - backups
      responses:
        "200":
          description: "The replacement notice, or null. The field state is for the other members of a cluster."
          content:
            application/json:
              schema:
                type: object
                properties:
                  replacement:
                    type:
                      - object
                      - "null"
                    properties:
                      message:
                        type: string
                      since:
                        type: string
                        format: date-time
                      backups:
                        type: array
                        items:
                          type: object
                          properties:
                            writer:
                              type:
                                - string
                                - "null"
                            backup_id:
                              type: string
                            location:
                              type: string
                            timestamp:
                              type: string
                              format: date-time
                            size_bytes:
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
                        type: integer
                        format: int64
                      unreadable:
                        type: integer
                        format: int64
                      new_data:
                        type: boolean
                    required:
                      - message
                      - since
                      - backups
                      - more_writers
                      - unreadable
                      - new_data
                  state: {}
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
      description: "The location defaults to that of the node's only policy, or to its only root if it has no policy. A dry run also reports which tables the restore would replace on this node, the size of the download, and the estimated duration. In a cluster, warnings name the members that the restore would wait for. Warnings also name the files that backups leave out and that the restore would delete with the replaced table."
      tags:
        - backups
      parameters:
        - name: dry_run
          in: query
          description: "Restores nothing. Checks the files, also the metadata, or all data. true means metadata."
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
                  type: string
                table_names:
                  type: array
                  items:
                    type: string
                restore_mode:
                  type: string
                  enum:
                    - fail_if_exists
                    - skip_if_exists
                    - overwrite
                rename:
                  type: object
                  additionalProperties:
                    type: string
                dry_run:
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
          description: "The request is malformed, a name is misspelt or misplaced, or two values of dry_run differ. This status is also returned if a table is not in the backup."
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
          description: "The backup is damaged, has another signature, another product or a newer format, or the node lacks its key."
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
          type: array
          items:
            type: integer
            format: int64
        names:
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
          type: string
        status:
          type: string
          enum:
            - running
            - deleting
        warnings:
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
                type:
                  - string
                  - "null"
            required:
              - name
              - status
              - error
        status:
          type: string
          enum:
            - completed
            - partial
            - failed
            - running
        omitted:
          type: integer
          minimum: 1
          maximum: 2147483647
        error:
          type: string
        size_bytes:
          type: integer
          format: int64
        added_bytes:
          type: integer
          format: int64
        series:
          type: string
        read_bytes:
          type: integer
          format: int64
        locked_until:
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
          type: string
        node:
          type: string
        job_id:
          type:
            - string
            - "null"
        since:
          type: string
      required:
        - restore_id
        - node
        - job_id
        - since
    Check:
      type: object
      properties:
        ok:
          type: boolean
        status:
          type: string
          enum:
            - healthy
            - degraded
            - unhealthy
            - hung
            - stale
            - unknown
        kind:
          type: string
          enum:
            - liveness
            - readiness
        scope:
          type: string
          enum:
            - local
            - cluster
            - external
        critical:
          type: boolean
        message:
          type:
            - string
            - "null"
        time:
          type:
            - string
            - "null"
          format: date-time
        duration_ms:
          type:
            - number
            - "null"
        age_ms:
          type:
            - integer
            - "null"
          format: int64
        details:
          type:
            - object
            - "null"
        code:
          anyOf:
            - type: string
              enum:
                - timeout
                - error
            - type: "null"
        paused_by:
          type: string
        action:
          type: string
        link:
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
    Client:
      type: object
      properties:
        id:
          type: string
        address:
          type: string
        user_agent:
          type:
            - string
            - "null"
        principal:
          type:
            - string
            - "null"
        requests:
          type: integer
          format: int64
        errors:
          type: integer
          format: int64
        bytes_sent:
          type: integer
          format: int64
        first_seen:
          type: string
          format: date-time
        last_seen:
          type: string
          format: date-time
        latency_ms:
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
          type: string
        address:
          type: string
        user_agent:
          type:
            - string
            - "null"
        principal:
          type:
            - string
            - "null"
        requests:
          type: integer
          format: int64
        errors:
          type: integer
          format: int64
        bytes_sent:
          type: integer
          format: int64
        first_seen:
          type: string
          format: date-time
        last_seen:
          type: string
          format: date-time
        latency_ms:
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
                type: integer
                format: int64
              bytes_sent:
                type: integer
                format: int64
              first_seen:
                type: string
                format: date-time
              last_seen:
                type: string
                format: date-time
              latency_ms:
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
          type: integer
          format: int64
        self:
          type: string
        not_well:
          type: array
          items:
            "$ref": "#/components/schemas/MemberHealth"
        missing_shards:
          "$ref": "#/components/schemas/AffectedShards"
        nodes:
          type: array
          items:
            "$ref": "#/components/schemas/MemberRow"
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
          type: string
          enum:
            - unhealthy
            - degraded
            - unknown
            - healthy
        clients:
          type: array
          items:
            "$ref": "#/components/schemas/ReachedClient"
      required:
        - status
        - clients
    Health:
      type: object
      properties:
        ok:
          type: boolean
        status:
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
          type:
            - integer
            - "null"
          format: int64
        active_shards:
          type:
            - integer
            - "null"
          format: int64
        checks:
          type: object
          additionalProperties:
            "$ref": "#/components/schemas/Check"
        shards:
          type:
            - array
            - "null"
          items:
            "$ref": "#/components/schemas/Shard"
        warnings:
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
          type: integer
          format: int64
        attempts:
          type: integer
          format: int64
        max_attempts:
          type: integer
          format: int64
        waits:
          type: integer
          format: int64
        progress:
          "$ref": "#/components/schemas/JobProgress"
        last_error:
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
          type:
            - string
            - "null"
          format: date-time
        result:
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
          type: boolean
        waits_for_store:
          type: boolean
        parent_id:
          type: string
        part_count:
          type: integer
          format: int64
        parts:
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
          type:
            - string
            - "null"
        done_bytes:
          type: integer
          format: int64
        total_bytes:
          type:
            - integer
            - "null"
          format: int64
        done_shards:
          type: integer
          format: int64
        total_shards:
          type:
            - integer
            - "null"
          format: int64
        remaining_seconds:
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
          type: number
        p99:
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
          type:
            - string
            - "null"
        isSelf:
          type: boolean
      required:
        - leader
        - isSelf
    LivenessFailure:
      type: object
      properties:
        at:
          type: string
          format: date-time
        report:
          "$ref": "#/components/schemas/Readiness"
      required:
        - at
        - report
    Maintenance:
      type: object
      properties:
        maintenance:
          type: boolean
        reason:
          type:
            - string
            - "null"
        ready:
          type: boolean
        not_ready_reasons:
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
          type: object
          properties:
            address:
              type: string
            uid:
              type: integer
              format: int64
          required:
            - address
            - uid
        version:
          type:
            - string
            - "null"
        ops_url:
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
          type: boolean
        leading:
          type: integer
          format: int64
        shards_allow_restart:
          type:
            - boolean
            - "null"
        problems:
          type: array
          items:
            "$ref": "#/components/schemas/MemberProblem"
        led:
          type: string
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
          type: boolean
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
        shards:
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
          type: string
        message:
          type: string
        action:
          type: string
        link:
          type: string
        since:
          type: string
          format: date-time
        since_exact:
          type: boolean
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
          type: boolean
        health:
          type: string
          enum:
            - error
            - unhealthy
            - degraded
            - unknown
            - healthy
        ready:
          type:
            - boolean
            - "null"
        restart_safe:
          type:
            - boolean
            - "null"
        leading:
          type:
            - integer
            - "null"
          format: int64
        open:
          type:
            - integer
            - "null"
          format: int64
        impaired:
          type:
            - integer
            - "null"
          format: int64
        takes_traffic:
          type:
            - boolean
            - "null"
        away:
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
          type: boolean
        shards:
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
          type: string
        leader:
          type:
            - string
            - "null"
        members:
          type: array
          items:
            "$ref": "#/components/schemas/Member"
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
          type: boolean
        status:
          type: string
          enum:
            - healthy
            - degraded
            - unhealthy
            - hung
            - stale
            - unknown
        kind:
          type: string
          enum:
            - liveness
            - readiness
        scope:
          type: string
          enum:
            - local
            - cluster
            - external
        critical:
          type: boolean
        message:
          type:
            - string
            - "null"
        time:
          type:
            - string
            - "null"
          format: date-time
        duration_ms:
          type:
            - number
            - "null"
        age_ms:
          type:
            - integer
            - "null"
          format: int64
        details:
          type:
            - object
            - "null"
        code:
          anyOf:
            - type: string
              enum:
                - timeout
                - error
            - type: "null"
        paused_by:
          type: string
        action:
          type: string
        link:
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
    NotReadyReason:
      type: object
      properties:
        reason:
          type: string
        message:
          type: string
        action:
          type: string
        link:
          type: string
      required:
        - reason
        - message
    PreviousRun:
      type: object
      properties:
        ended:
          type: string
          enum:
            - in_order
            - killed
            - unknown
        at:
          type:
            - string
            - "null"
          format: date-time
        last_liveness_failure:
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
          type: string
        status:
          type: integer
          minimum: 400
          maximum: 599
        request_id:
          type: string
      required:
        - error
        - status
        - request_id
    Progress:
      type: object
      properties:
        done:
          type: integer
          format: int64
        total:
          type:
            - integer
            - "null"
          format: int64
        phase:
          type: string
      required:
        - done
        - total
        - phase
    ReachedClient:
      type: object
      properties:
        name:
          type: string
        kind:
          type: string
        url:
          type:
            - string
            - "null"
        status:
          type: string
          enum:
            - online
            - offline
            - unknown
        latency_ms:
          type:
            - number
            - "null"
        last_success:
          type:
            - string
            - "null"
          format: date-time
        message:
          type:
            - string
            - "null"
        age_ms:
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
          type: boolean
        status:
          type: string
          enum:
            - ready
            - not_ready
        reasons:
          type: array
          items:
            type: string
        progress:
          anyOf:
            - "$ref": "#/components/schemas/Progress"
            - type: "null"
        checks:
          type: object
          additionalProperties:
            "$ref": "#/components/schemas/Check"
        warnings:
          type: array
          items:
            type: string
        problems:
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
          type: string
        regions:
          type: array
          items:
            type: object
            properties:
              address:
                type: string
              shards:
                type: array
                items:
                  type: integer
                  format: int64
              shardNames:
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
                type: string
                enum:
                  - P
                  - R
                  - W
              enabled:
                type: boolean
              summary:
                type: string
              requests_total:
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
          type: boolean
        risks:
          type: object
          properties:
            quorum_loss:
              type: array
              items:
                type: integer
                format: int64
            offline:
              type: array
              items:
                type: integer
                format: int64
            below_min_in_sync:
              type: array
              items:
                type: integer
                format: int64
            single_replica:
              type: array
              items:
                type: integer
                format: int64
            members_not_ready:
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
          type: object
          additionalProperties:
            type: string
        recovered_percent:
          type: number
        problems:
          type: array
          items:
            type: object
            properties:
              reason:
                type: string
              message:
                type: string
              action:
                type: string
            required:
              - reason
              - message
              - action
        shards:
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
          type:
            - string
            - "null"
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
                  - triggered
                  - skipped
                  - failed
              error:
                type:
                  - string
                  - "null"
              replaces:
                type: boolean
            required:
              - name
              - status
              - error
        status:
          type: string
          enum:
            - triggered
            - checked
        omitted:
          type: integer
          minimum: 1
          maximum: 2147483647
        download_bytes:
          type: integer
          format: int64
        restored_bytes:
          type: integer
          format: int64
        usable_bytes:
          type:
            - integer
            - "null"
          format: int64
        estimated_seconds:
          type:
            - integer
            - "null"
          format: int64
        warnings:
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
          type: string
          enum:
            - configured_keystore
            - configured_env
            - configured_both
        env_var:
          type: string
        created_at:
          type:
            - string
            - "null"
          format: date-time
        updated_at:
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
          type: string
          enum:
            - healthy
            - degraded
            - unavailable
        is_leader:
          type: boolean
        raft_term:
          type:
            - integer
            - "null"
          format: int64
        commit_index:
          type:
            - integer
            - "null"
          format: int64
        last_applied:
          type:
            - integer
            - "null"
          format: int64
      required:
        - id
        - status
        - is_leader
        - raft_term
        - commit_index
        - last_applied
    ShardReplicas:
      type: object
      properties:
        id:
          type: integer
          format: int64
        leadership:
          anyOf:
            - type: string
              enum:
                - local
                - remote
                - none
            - type: "null"
        leader:
          type:
            - string
            - "null"
        in_sync:
          type: integer
          format: int64
        behind:
          type: integer
          format: int64
        offline:
          type: integer
          format: int64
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
          type: integer
          format: int64
        open:
          type: string
        impaired:
          type: string
        unavailable:
          type: string
        names:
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
          type: boolean
        status:
          type: string
          enum:
            - started
            - starting
        reasons:
          type: array
          items:
            type: string
        progress:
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
          type: boolean
        secret_store:
          type: object
          properties:
            stale:
              type: boolean
          required:
            - stale
        node_id:
          type: string
        version:
          type: string
        outrigger_version:
          type: string
        uptime_seconds:
          type: integer
          format: int64
        lifecycle:
          type: string
          enum:
            - starting
            - running
            - draining
            - closed
            - leave_failed
        cluster:
          anyOf:
            - "$ref": "#/components/schemas/ClusterHealth"
            - type: "null"
        ready:
          type: boolean
        may_write:
          type: boolean
        renamed:
          type: array
          items:
            type: object
            properties:
              kind:
                type: string
                enum:
                  - check
                  - gate
                  - route
                  - line
              from:
                type: string
              to:
                type: string
            required:
              - kind
              - from
              - to
        maintenance:
          type: boolean
        headline:
          type: string
        problems:
          type: array
          items:
            "$ref": "#/components/schemas/StatusProblem"
        previous_run:
          "$ref": "#/components/schemas/PreviousRun"
        short_message:
          type: string
        live:
          type: boolean
        takes_traffic:
          type: boolean
        traffic_reasons:
          type: array
          items:
            type: string
        traffic_message:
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
        - uptime_seconds
        - lifecycle
        - cluster
        - ready
        - may_write
        - renamed
        - short_message
        - live
        - takes_traffic
        - traffic_reasons
    StatusProblem:
      type: object
      properties:
        reason:
          type: string
        message:
          type: string
        action:
          type: string
        link:
          type: string
        since:
          type: string
          format: date-time
        since_exact:
          type: boolean
        member:
          type:
            - string
            - "null"
        cause:
          type: string
      required:
        - reason
        - message
        - action
        - link
        - member
    Thread:
      type: object
      properties:
        id:
          type: integer
          format: int64
        name:
          type: string
        state:
          type: string
        daemon:
          type: boolean
        deadlocked:
          type: boolean
        lock:
          type:
            - string
            - "null"
        lock_owner:
          type:
            - integer
            - "null"
          format: int64
        stack:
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
          type: string
        from:
          type: string
        to:
          type: string
        reason:
          type:
            - string
            - "null"
        stack:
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
