openapi: "3.1.0"
info:
  title: Carts
  version: "1.0"
tags:
  - name: health
  - name: carts
paths:
  /ops/ping:
    get:
      operationId: get_ping
      summary: "Answers pong"
      tags:
        - health
      responses:
        "200":
          description: "It answers."
          content:
            text/plain:
              schema:
                type: string
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - {}
        - bearer:
            - read
  "/ops/carts/{id}":
    put:
      operationId: put_carts_id
      description: "Twice is as once."
      tags:
        - carts
      parameters:
        - name: id
          in: path
          required: true
          schema:
            type: integer
            format: int64
        - name: dry
          in: query
          description: "Changes nothing."
          schema:
            type: boolean
      requestBody:
        required: true
        content:
          application/json:
            schema:
              "$ref": "#/components/schemas/Cart"
      responses:
        "200":
          description: "The cart."
          content:
            application/json:
              schema:
                "$ref": "#/components/schemas/Cart"
        "401":
          "$ref": "#/components/responses/Unauthorized"
        "403":
          "$ref": "#/components/responses/Forbidden"
        "404":
          description: "There is none."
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
        default:
          "$ref": "#/components/responses/Problem"
      security:
        - bearer:
            - write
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
    Cart:
      type: object
      properties:
        id:
          type: integer
          format: int64
      required:
        - id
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
  securitySchemes:
    bearer:
      type: http
      description: "A token with the permission read or write. Write includes read. Unless the host checks tokens itself, a token may also be the password of Basic authentication, and then only reads."
      scheme: bearer
