# A small API, in which BreakingChangesTest plants changes.
openapi: 3.1.0
security:
  - bearer: []
paths:
  /.well-known/jwks.json:
    get:
      security: []
      responses:
        "200": {description: The public keys}
  /api/addresses:
    get:
      summary: List addresses
      responses:
        "200": {description: The addresses}
        "400": {$ref: "#/components/responses/Problem"}
  /api/addresses/search:
    post:
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AddressQuery"}
  /api/delivery-quotes:
    post:
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DeliveryQuery"}
      responses:
        "200":
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeliveryQuote"}
webhooks:
  order:
    post:
      parameters:
        - {in: header, name: webhook-id, required: true, schema: {type: string}}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/OrderWebhook"}
components:
  responses:
    Problem:
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
  schemas:
    AddressQuery:
      required: [text]
      properties:
        text: {type: string}
    DeliveryQuery:
      properties:
        bottles: {type: integer, maximum: 100}
        country: {type: string}
    DeliveryQuote:
      required: [cost]
      properties:
        cost: {type: integer, format: int64}
        freeFrom: {type: integer, format: int64}
    OrderWebhook:
      properties:
        timestamp: {type: string}
        type: {type: string, enum: [order.paid, order.ready]}
    Problem:
      properties:
        errors:
          type: array
          items:
            properties:
              field: {type: string}
