openapi: "3.1.0"
info:
  title: "Outrigger ops sidecar"
  version: development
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
          description: "Selects text for people, the verdict first."
          schema:
            type: string
      responses:
        "200":
          description: "What this is, and what can be asked here."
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
  /ping:
    get:
      operationId: get_ping
      summary: "Answers pong"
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
  /healthz:
    get:
      operationId: get_healthz
      summary: "Answers ok as long as the process runs"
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
  /health/quick:
    get:
      operationId: get_health_quick
      summary: "Should traffic go to this node rather than to another?"
      tags:
        - health
      parameters:
        - name: drain
          in: query
          description: "404 instead of 503 when draining is all that is wrong."
          schema:
            type: string
            enum:
              - "404"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for another verdict."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the verdict that is known."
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
          description: "The verdict is the same after that wait."
        "404":
          description: "Draining is all that is wrong."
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
        default:
          "$ref": "#/components/responses/Problem"
  /health:
    get:
      operationId: get_health
      summary: "Liveness, with the full report"
      tags:
        - health
      parameters:
        - name: shards
          in: query
          description: "Leaves the array of shards out."
          schema:
            type: string
            enum:
              - "false"
        - name: shard_status
          in: query
          description: "Only shards of this status."
          schema:
            type: string
            enum:
              - healthy
              - degraded
              - unavailable
        - name: limit
          in: query
          description: "At most so many shards."
          schema:
            type: integer
            minimum: 0
            maximum: 2147483647
        - name: after
          in: query
          description: "Only shards with a higher id."
          schema:
            type: integer
            minimum: -1
            maximum: 2147483647
        - name: only
          in: query
          description: "The verdict over these checks."
          schema:
            type: array
            items:
              type: string
        - name: exclude
          in: query
          description: "The verdict without these checks."
          schema:
            type: array
            items:
              type: string
        - name: verbose
          in: query
          description: "As text, with a line for each check."
          schema:
            type: string
        - name: degraded
          in: query
          description: "429 instead of 200 when degraded."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for another verdict."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the verdict that is known."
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
          description: "The verdict is the same after that wait."
        "400":
          description: "A parameter of the page of shards makes no sense."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "No such check to select."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "429":
          description: "Degraded, and asked to tell so."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        "503":
          description: "A critical liveness check failed, or the checks have not run for a minute."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
  /livez:
    get:
      operationId: get_livez
      summary: "Liveness, with the full report"
      tags:
        - health
      parameters:
        - name: shards
          in: query
          description: "Leaves the array of shards out."
          schema:
            type: string
            enum:
              - "false"
        - name: shard_status
          in: query
          description: "Only shards of this status."
          schema:
            type: string
            enum:
              - healthy
              - degraded
              - unavailable
        - name: limit
          in: query
          description: "At most so many shards."
          schema:
            type: integer
            minimum: 0
            maximum: 2147483647
        - name: after
          in: query
          description: "Only shards with a higher id."
          schema:
            type: integer
            minimum: -1
            maximum: 2147483647
        - name: only
          in: query
          description: "The verdict over these checks."
          schema:
            type: array
            items:
              type: string
        - name: exclude
          in: query
          description: "The verdict without these checks."
          schema:
            type: array
            items:
              type: string
        - name: verbose
          in: query
          description: "As text, with a line for each check."
          schema:
            type: string
        - name: degraded
          in: query
          description: "429 instead of 200 when degraded."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for another verdict."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the verdict that is known."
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
          description: "The verdict is the same after that wait."
        "400":
          description: "A parameter of the page of shards makes no sense."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "No such check to select."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "429":
          description: "Degraded, and asked to tell so."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        "503":
          description: "A critical liveness check failed, or the checks have not run for a minute."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Health"
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
  /ready:
    get:
      operationId: get_ready
      summary: "Readiness, with its reasons"
      tags:
        - health
      parameters:
        - name: drain
          in: query
          description: "404 instead of 503 when draining is all that is wrong."
          schema:
            type: string
            enum:
              - "404"
        - name: only
          in: query
          description: "The verdict over these checks."
          schema:
            type: array
            items:
              type: string
        - name: exclude
          in: query
          description: "The verdict without these checks."
          schema:
            type: array
            items:
              type: string
        - name: verbose
          in: query
          description: "As text, with a line for each check."
          schema:
            type: string
        - name: degraded
          in: query
          description: "429 instead of 200 when degraded."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for another verdict."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the verdict that is known."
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
          description: "The verdict is the same after that wait."
        "404":
          description: "Draining is all that is wrong; or there is no such check to select."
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
          description: "Degraded, and asked to tell so."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        "503":
          description: "The node is not ready, for the reasons given."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
  /readyz:
    get:
      operationId: get_readyz
      summary: "Readiness, with its reasons"
      tags:
        - health
      parameters:
        - name: drain
          in: query
          description: "404 instead of 503 when draining is all that is wrong."
          schema:
            type: string
            enum:
              - "404"
        - name: only
          in: query
          description: "The verdict over these checks."
          schema:
            type: array
            items:
              type: string
        - name: exclude
          in: query
          description: "The verdict without these checks."
          schema:
            type: array
            items:
              type: string
        - name: verbose
          in: query
          description: "As text, with a line for each check."
          schema:
            type: string
        - name: degraded
          in: query
          description: "429 instead of 200 when degraded."
          schema:
            type: string
            enum:
              - "429"
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for another verdict."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the verdict that is known."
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
          description: "The verdict is the same after that wait."
        "404":
          description: "Draining is all that is wrong; or there is no such check to select."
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
          description: "Degraded, and asked to tell so."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        "503":
          description: "The node is not ready, for the reasons given."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Readiness"
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
  /startup:
    get:
      operationId: get_startup
      summary: "Has the node started?"
      tags:
        - health
      parameters:
        - name: Prefer
          in: header
          description: "wait=N waits up to N seconds (1 to 60) for another verdict."
          schema:
            type: string
        - name: If-None-Match
          in: header
          description: "The ETag of the verdict that is known."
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
          description: "The verdict is the same after that wait."
        "503":
          description: "The node is starting."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Startup"
        default:
          "$ref": "#/components/responses/Problem"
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
          description: "The check is good."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        "404":
          description: "There is no such check."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The check is not good."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        default:
          "$ref": "#/components/responses/Problem"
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
          description: "The check is good."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        "404":
          description: "There is no such check."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The check is not good."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        default:
          "$ref": "#/components/responses/Problem"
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
          description: "The check is good."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        "404":
          description: "There is no such check."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The check is not good."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/NamedCheck"
        default:
          "$ref": "#/components/responses/Problem"
  /metrics:
    get:
      operationId: get_metrics
      summary: "Metrics for Prometheus, as text or OpenMetrics"
      tags:
        - metrics
      parameters:
        - name: "name[]"
          in: query
          description: "Only these families."
          schema:
            type: array
            items:
              type: string
        - name: X-Prometheus-Scrape-Timeout-Seconds
          in: header
          description: "How long the scraper waits."
          schema:
            type: number
      responses:
        "200":
          description: "All metrics, in the format that is preferred."
          content:
            text/plain:
              schema:
                type: string
            application/openmetrics-text:
              schema:
                type: string
        "503":
          description: "The metrics could not be collected in time, or there are too many scrapes."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /health/cluster:
    get:
      operationId: get_health_cluster
      summary: "Dependencies and peers: can they be reached?"
      tags:
        - health
      responses:
        "200":
          description: "What can be reached, as of the last look."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Connectivity"
        default:
          "$ref": "#/components/responses/Problem"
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
        "503":
          description: "The host does not answer in time, or fails."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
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
        "503":
          description: "The host does not answer in time, or fails."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /cluster/shards:
    get:
      operationId: get_cluster_shards
      summary: "Which member has which shards of a type"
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
          description: "There is no type in the query."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "There are no shards of that type."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The host does not answer in time, or fails."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /cluster/restart-safety:
    get:
      operationId: get_cluster_restart_safety
      summary: "May this node go down now?"
      tags:
        - cluster
      responses:
        "200":
          description: "Nothing would be at risk."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/RestartSafety"
        "503":
          description: "Something would be at risk; or the host does not answer in time, or fails."
          content:
            application/json:
              schema:
                anyOf:
                  - "$ref": "#/components/schemas/RestartSafety"
                  - "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /cluster/leave:
    post:
      operationId: post_cluster_leave
      summary: "Takes this node out of the cluster"
      tags:
        - cluster
      parameters:
        - name: force
          in: query
          description: "Leaves whatever that would cost."
          schema:
            type: string
            enum:
              - "true"
      responses:
        "200":
          description: "The node leaves, or has left."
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
        "403":
          "$ref": "#/components/responses/Forbidden"
        "409":
          description: "A shard would be at risk, or another member is not ready."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The host does not answer in time, or fails."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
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
          description: "The member counts as dead from now on."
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
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "There is no such member, or it is down already."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "It is this node itself."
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
          description: "The host does not answer in time, or fails."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /cluster/summary:
    get:
      operationId: get_cluster_summary
      summary: "This member, for the other members"
      description: "Members of a cluster ask each other. Its fields may change with each version."
      tags:
        - cluster
      parameters:
        - name: If-None-Match
          in: header
          description: "The ETag of the summary that the caller knows."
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
          description: "The caller knows the summary."
        "503":
          description: "There is no recent one."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /admin/clients:
    get:
      operationId: get_admin_clients
      summary: "Who calls this sidecar"
      tags:
        - diagnostics
      responses:
        "200":
          description: "The clients that are known, the one seen last first."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Clients"
        default:
          "$ref": "#/components/responses/Problem"
  "/admin/clients/{id}":
    get:
      operationId: get_admin_clients_id
      summary: "One client, and what it asks for"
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
          description: "The client, with its figures by route."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/ClientByRoute"
        "404":
          description: "There is no such client."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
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
        default:
          "$ref": "#/components/responses/Problem"
  /admin/transitions:
    get:
      operationId: get_admin_transitions
      summary: "The last changes of verdict"
      tags:
        - diagnostics
      responses:
        "200":
          description: "The last changes, oldest first."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Transitions"
        default:
          "$ref": "#/components/responses/Problem"
  /admin/jfr:
    post:
      operationId: post_admin_jfr
      summary: "Records the process with the Flight Recorder, and answers with the recording"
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
          description: "The recording, after so many seconds."
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        "400":
          description: "The body is malformed, or asks for too long or for nothing."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "409":
          description: "A recording is being made already."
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
          description: "This Java has no Flight Recorder."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /api/v1/status:
    get:
      operationId: get_api_v1_status
      summary: "The node at a glance"
      tags:
        - status
      responses:
        "200":
          description: "The node at a glance."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Status"
        default:
          "$ref": "#/components/responses/Problem"
  /api/v1/secrets:
    get:
      operationId: get_api_v1_secrets
      summary: "The names of the secrets, and where each is configured"
      tags:
        - secrets
      responses:
        "200":
          description: "The names, sorted; never a value."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Secrets"
        default:
          "$ref": "#/components/responses/Problem"
  "/api/v1/secrets/{key}":
    put:
      operationId: put_api_v1_secrets_key
      summary: "Puts a secret into the keystore"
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
          description: "One of several nodes, draining, or the keystore cannot be changed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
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
          description: "It is gone."
        "400":
          description: "The key or the body is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "The keystore has no such secret."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "One of several nodes, draining, or the keystore cannot be changed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /api/v1/backup:
    post:
      operationId: post_api_v1_backup
      summary: "Makes a backup"
      description: "The job does not depend on the connection: whoever leaves finds it under its id. A rule that is named may delete the backup later; without one it stays until an operator deletes it."
      tags:
        - backups
      parameters:
        - name: wait
          in: query
          description: "How many seconds to wait for its end; 600 unless given."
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
              required:
                - backup_id
                - location
      responses:
        "200":
          description: "The backup is there, with all of its tables or some. What is omitted, its manifest has."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupOutcome"
        "202":
          description: "It is being made."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupOutcome"
        "400":
          description: "Something is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "403":
          description: "The location is under none of the roots."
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
          description: "There is a backup of that id, or one is being written."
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
          description: "No table made it, and there is no backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/BackupOutcome"
        "501":
          description: "The store does not honour a conditional write."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "507":
          description: "There is no space left."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /api/v1/jobs:
    get:
      operationId: get_api_v1_jobs
      summary: "What is done behind requests, the newest first"
      tags:
        - jobs
      parameters:
        - name: limit
          in: query
          description: "How many at most; 100 if not said"
          schema:
            type: integer
            minimum: 1
            maximum: 1000
        - name: cursor
          in: query
          description: "Goes on from what the answer before gave as next"
          schema:
            type: string
        - name: state
          in: query
          description: "Only those in this state"
          schema:
            type: string
            enum:
              - pending
              - running
              - completed
              - failed
              - canceled
      responses:
        "200":
          description: "The jobs, the newest first; next is null on the last page."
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
        default:
          "$ref": "#/components/responses/Problem"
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
          description: "The job as it is now."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Job"
        "404":
          description: "There is no such job."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  "/api/v1/jobs/{id}/events":
    get:
      operationId: get_api_v1_jobs_id_events
      summary: "What happens to a job, as it happens"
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
          description: "The event that the client has seen last"
          schema:
            type: string
      responses:
        "200":
          description: "Events state, progress and log, at last end; the first one tells everything where the client has seen none, or too old a one."
          content:
            text/event-stream:
              schema:
                type: string
        "204":
          description: "The job has ended, and the client has seen that."
        "404":
          description: "There is no such job."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  "/api/v1/jobs/{id}/cancel":
    post:
      operationId: post_api_v1_jobs_id_cancel
      summary: "Calls a job off"
      description: "One that waits is canceled at once, one that runs is asked to end."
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
          description: "The job as it is then."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Job"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "There is no such job."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The job is in a state that does not allow it."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node shuts down."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  "/api/v1/jobs/{id}/retry":
    post:
      operationId: post_api_v1_jobs_id_retry
      summary: "Begins a job again that failed or was called off"
      description: "Begins at once, with all its attempts again."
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
          description: "The job as it is then."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Job"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "There is no such job."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The job is in a state that does not allow it."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or too many jobs wait."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /api/v1/backups:
    get:
      operationId: get_api_v1_backups
      summary: "The backups at one location or at all, newest first"
      tags:
        - backups
      parameters:
        - name: location
          in: query
          description: "Where to look; unless given, at all locations that this node knows."
          schema:
            type: string
        - name: limit
          in: query
          description: "At most so many; 100 unless given."
          schema:
            type: integer
            minimum: 1
            maximum: 1000
        - name: cursor
          in: query
          description: "What the page before gave as next."
          schema:
            type: string
      responses:
        "200":
          description: "The newest backups; each has a field more, named after the product, with its version."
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
                  next_backup_at:
                    type:
                      - string
                      - "null"
                    format: date-time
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
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
    delete:
      operationId: delete_api_v1_backups
      summary: "Removes the backups of a writer that does not exist any more"
      tags:
        - backups
      parameters:
        - name: location
          in: query
          description: "Where they lie."
          required: true
          schema:
            type: string
        - name: writer
          in: query
          description: "Whose backups to delete."
          required: true
          schema:
            type: string
        - name: rule
          in: query
          description: "Only those that were made for this retention rule."
          schema:
            type: string
        - name: older_than
          in: query
          description: "Only those written before this time, such as 2026-01-31T00:00:00Z."
          schema:
            type: string
        - name: last
          in: query
          description: "Deletes the last good copies of tables too."
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - name: own
          in: query
          description: "Confirms that the writer is that of this node."
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - name: dry_run
          in: query
          description: "Only tells what would be removed."
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "202":
          description: "They are being deleted."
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
                required:
                  - job_id
                  - status
        "400":
          description: "The location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "The writer is that of this node, and own is not true."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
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
          description: "Where it lies."
          required: true
          schema:
            type: string
      responses:
        "200":
          description: "Its manifest, what a verification said last, when a rule may delete it, and the restores that use it."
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
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "There is no such backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "422":
          description: "Its manifest is damaged, or not to be believed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
    delete:
      operationId: delete_api_v1_backups_id
      summary: "Removes a backup"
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
          description: "Where it lies."
          required: true
          schema:
            type: string
        - name: unfinished
          in: query
          description: "Gives up what a dead writer has left."
          schema:
            type: string
            enum:
              - "true"
              - "false"
        - name: last
          in: query
          description: "Deletes it even if it has the last good copy of a table."
          schema:
            type: string
            enum:
              - "true"
              - "false"
      responses:
        "202":
          description: "It is no backup any more, and its files are being removed."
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
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "There is no such backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "It has the last good copy of a table, a restore uses it, or a job of this node is writing it."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  "/api/v1/backups/{id}/restores/{restore}":
    delete:
      operationId: delete_api_v1_backups_id_restores_restore
      summary: "Forgets a restore that will never end"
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
          description: "Where the backup lies."
          required: true
          schema:
            type: string
      responses:
        "204":
          description: "The restore no longer prevents that the backup is deleted."
        "400":
          description: "The location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "No such restore uses the backup."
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
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  "/api/v1/backups/{id}/verify":
    post:
      operationId: post_api_v1_backups_id_verify
      summary: "Reads every byte of a backup"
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
              required:
                - location
      responses:
        "202":
          description: "Every byte of it is being read."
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
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "There is no such backup."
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
          description: "Its manifest is damaged, or not to be believed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  "/api/v1/backups/{id}/prove":
    post:
      operationId: post_api_v1_backups_id_prove
      summary: "Rehearses the restore of a backup"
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
              required:
                - location
      responses:
        "202":
          description: "It is being restored beside the live tables, and then removed; if the host cannot do that, it is verified."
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
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "There is no such backup."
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
          description: "Its manifest is damaged, or not to be believed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "507":
          description: "There is no space for its largest table beside the live ones."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /api/v1/gc:
    post:
      operationId: post_api_v1_gc
      summary: "Removes what is nobody's"
      tags:
        - backups
      parameters:
        - name: dry_run
          in: query
          description: "Only tells what would be removed, and which rule says so."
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
              required:
                - location
      responses:
        "202":
          description: "What is nobody's is being removed."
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
                required:
                  - job_id
                  - status
        "400":
          description: "The location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "403":
          description: "The location is under none of the roots."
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
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  "/api/v1/dropped-tables/{table}":
    put:
      operationId: put_api_v1_dropped_tables_table
      summary: "Says that a table was dropped on purpose, so that its last copies need not stay"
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
          description: "Where the backups lie."
          required: true
          schema:
            type: string
        - name: writer
          in: query
          description: "Whose backups; those of this node unless given."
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
        "403":
          description: "The location is under none of the roots."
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
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
    delete:
      operationId: delete_api_v1_dropped_tables_table
      summary: "Says that a table was not dropped on purpose"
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
          description: "Where the backups lie."
          required: true
          schema:
            type: string
        - name: writer
          in: query
          description: "Whose backups; those of this node unless given."
          schema:
            type: string
      responses:
        "204":
          description: "The last copies of the table have to stay again."
        "400":
          description: "The table, the writer or the location is malformed."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "Nobody has said that the table was dropped."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /api/v1/restore:
    post:
      operationId: post_api_v1_restore
      summary: "Brings tables back from a backup"
      description: "A dry run also tells what the restore would replace on this node, how much it would download, and how long that would probably take."
      tags:
        - backups
      parameters:
        - name: dry_run
          in: query
          description: "Only looks: at the files, at the tables' metadata too, or at all data."
          schema:
            type: string
            enum:
              - files
              - metadata
              - data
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
              required:
                - backup_id
                - location
      responses:
        "200":
          description: "A dry run that found nothing wrong."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/RestoreOrdered"
        "202":
          description: "The job has begun."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/RestoreOrdered"
        "400":
          description: "Something is malformed, or a table is not in the backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "403":
          description: "The location is under none of the roots."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "404":
          description: "There is no such backup."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "409":
          description: "A table is in the way."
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
          description: "The backup is damaged, or not for this node."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "502":
          description: "The store refuses, and will until somebody changes a setting: the answer has its reason."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "503":
          description: "The node drains, or the store does not answer."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        "507":
          description: "There is no space for it."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Problem"
        default:
          "$ref": "#/components/responses/Problem"
  /router/registry:
    get:
      operationId: get_router_registry
      summary: "All routes, who may call them, and how often each was called"
      tags:
        - documentation
      responses:
        "200":
          description: "All routes, in the order of the table; behind them those that are off."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Registry"
        default:
          "$ref": "#/components/responses/Problem"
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
        default:
          "$ref": "#/components/responses/Problem"
components:
  responses:
    Problem:
      description: "Whatever else went wrong."
      content:
        application/json:
          schema:
            "$ref": "#/components/schemas/Problem"
    Forbidden:
      description: "This caller may not do this, or not from here."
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
      required:
        - ready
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
        problems:
          type: array
          items:
            "$ref": "#/components/schemas/StatusProblem"
        previous_run:
          "$ref": "#/components/schemas/PreviousRun"
      required:
        - health
        - message
        - auth_enabled
        - swarm_mode
        - secret_store
        - node_id
        - version
        - uptime_seconds
        - lifecycle
        - cluster
        - ready
        - may_write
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
        member:
          type:
            - string
            - "null"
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
