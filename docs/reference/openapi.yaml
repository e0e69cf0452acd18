# Generated from the controllers: mvn test -pl deploy/all-in-one -am -Dtest=OpenApiTest -Dwinemall.openapi.write=true
openapi: 3.1.0
info:
  description: |-
    ## Authenticate

    Sign up with `POST /api/users`, and log in to get a JWT:

    ```sh
    curl localhost:8080/api/auth/login --json '{"email":"kim@example.com","password":"a long secret"}'
    ```

    Send the response's `accessToken` as `Authorization: Bearer …`, or paste it under **Authorize**. Integrations send an API key in the same header.

    ## Place an order

    Pick a product ID from `GET /api/products`. `Prefer: wait` returns the saga's outcome, and `Idempotency-Key` makes a retry safe.

    ```sh
    curl localhost:8080/api/orders -H "Authorization: Bearer $token" \
      -H 'Prefer: wait=5' -H 'Idempotency-Key: my-first-order' \
      --json '{"lines":[{"productId":"'$product'","quantity":2}]}'
    ```

    The status `NOTPAYED` means that the stock is reserved until `paymentDueAt`. Pay before then; the local mall accepts this test token:

    ```sh
    curl localhost:8080/api/orders/$order/payment -H "Authorization: Bearer $token" \
      --json '{"method":"CARD","token":"tok_ok"}'
    ```

    ## Conventions

    Amounts are integers in minor units of the shop's currency. Each operation lists its roles, and the caller needs one of them. Every user has the role `CUSTOMER`, and no API key has it. `docs/reference/http-api.md` covers pagination, rate limits and idempotency.

    Errors are RFC 9457 problem details. Besides its own problem codes, every operation can return 400 `INVALID_REQUEST`; 401 `UNAUTHENTICATED`; 403 `FORBIDDEN`; 405 `METHOD_NOT_ALLOWED`; 406 `NOT_ACCEPTABLE`; 408 `REQUEST_TIMEOUT`; 413 `PAYLOAD_TOO_LARGE`; 415 `UNSUPPORTED_MEDIA_TYPE`; 429 `TOO_MANY_REQUESTS`; 500 `INTERNAL_ERROR`; 503 `SERVICE_UNAVAILABLE`.
  license:
    identifier: Apache-2.0
    name: Apache-2.0
  title: WineMall
  version: 2.0.0-SNAPSHOT
servers:
- description: Generated server url
  url: http://localhost:8080
security:
- token: []
paths:
  /.well-known/jwks.json:
    get:
      description: |-
        Returns the JSON Web Key Set (JWKS) for access tokens, which are signed with ES256.

        **Roles:** none; no authentication is required.
      operationId: keyListPublicKeys
      responses:
        "200":
          content:
            application/json:
              schema:
                type: object
                additionalProperties: {}
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List JWT public keys
      tags:
      - Key
  /api/addresses:
    get:
      description: |-
        Returns the last 10 distinct delivery addresses from the caller's last 100 orders.

        **Roles:** `CUSTOMER`.
      operationId: addressRecent
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/RecentAddress"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List your recent addresses
      tags:
      - Address
      x-roles:
      - CUSTOMER
  /api/addresses/quotes:
    post:
      description: |-
        Send either a basket's `bottles` and `subtotal`, or the `orderId` of one of the caller's unpaid orders, which requires authentication. Fails with `FULFILMENT_NOT_POSSIBLE` if the shop does not offer delivery.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `UNAUTHENTICATED`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`.
      operationId: addressQuote
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeliveryQuery"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeliveryQuote"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security:
      - {}
      - token: []
      summary: Create a delivery quote
      tags:
      - Address
      x-problem-codes:
      - 401 UNAUTHENTICATED
      - 404 ORDER_NOT_FOUND
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_NOT_POSSIBLE
  /api/addresses/rules:
    get:
      description: |-
        Returns the ISO codes of the countries that the shop delivers to. Any endpoint that takes a delivery address fails with `COUNTRY_NOT_SERVED` for other countries, and for postal codes outside all zones.

        **Roles:** none; no authentication is required.
      operationId: addressRules
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AddressRules"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve address rules
      tags:
      - Address
  /api/addresses/searches:
    post:
      description: |-
        Returns up to 10 addresses in the `searchIn` country of `GET /api/addresses/rules`, or 404 if address search is not configured.

        **Roles:** none; no authentication is required.

        **Problem codes:** 404 `NOT_FOUND`; 422 `ADDRESS_SEARCH_TOO_VAGUE`; 503 `ADDRESS_SEARCH_UNAVAILABLE`.
      operationId: addressFind
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddressQuery"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FoundAddresses"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Search addresses
      tags:
      - Address
      x-problem-codes:
      - 404 NOT_FOUND
      - 422 ADDRESS_SEARCH_TOO_VAGUE
      - 503 ADDRESS_SEARCH_UNAVAILABLE
  /api/addresses/{id}:
    delete:
      description: |-
        Hides the address until a new order uses it. Existing orders are unchanged.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: addressRemove
      parameters:
      - description: The ID from the list of recent addresses.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Remove a recent address
      tags:
      - Address
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/allocations:
    get:
      description: |-
        Returns all allocations. `GET /api/sales` does not include them.

        **Roles:** `ADMIN`.
      operationId: allocationList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfAllocationView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List allocations
      tags:
      - Allocation
      x-roles:
      - ADMIN
  /api/allocations/me:
    get:
      description: |-
        Returns the allocations offered to the caller, newest first, including ended ones. `items` lists the wines offered so far. Order a share with `POST /api/sales/{id}/entries`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: allocationListMine
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/OwnAllocation"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List your allocations
      tags:
      - Allocation
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      x-roles:
      - CUSTOMER
  /api/allocations/{id}:
    get:
      description: |-
        `items` lists each wine. The allocation is `OPEN` if any of its wines is.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: allocationFind
      parameters:
      - description: The allocation ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AllocationView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an allocation
      tags:
      - Allocation
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/allocations/{id}/leftover:
    put:
      description: |-
        Sends unclaimed units to general sale, to staff, or to the same wine in a target release. Fails with `WRONG_STATUS` once the units have been transferred.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: allocationChoose
      parameters:
      - description: The allocation ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Leftover"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AllocationView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Set an allocation's leftover destination
      tags:
      - Allocation
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/allocations/{id}/story:
    get:
      description: |-
        Returns the story's `text` and `picture`, if set.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: storyFindForAllocation
      parameters:
      - description: The allocation ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleStory"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an allocation's story
      tags:
      - Story
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/announcements:
    get:
      description: |-
        Returns announcements, newest first.

        **Roles:** `ADMIN`.
      operationId: announcementList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfAnnouncementView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List announcements
      tags:
      - Announcement
      x-roles:
      - ADMIN
    post:
      description: |-
        Creates a draft for either a `saleId` or up to 6 `productIds`. The subject (up to 100 characters) and message (up to 2,000) are required in at least one language. Without `groupId`, it targets all customers. Only customers with marketing consent at send time receive it.

        On all announcement endpoints, `NOTHING_TO_ANNOUNCE` means that the sale is unknown, ended or sold out, or that none of the products can be ordered from the catalogue. Returns 503 if the service that owns the sale or products is unavailable.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `NOTHING_TO_ANNOUNCE`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: announcementCreate
      parameters:
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AnnouncementDraft"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AnnouncementView"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 409 NOTHING_TO_ANNOUNCE
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/announcements/{id}:
    delete:
      description: |-
        Only a draft can be deleted.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ANNOUNCEMENT_NOT_DRAFT`.
      operationId: announcementDelete
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ANNOUNCEMENT_NOT_DRAFT
      x-roles:
      - ADMIN
    get:
      description: |-
        Returns the content, `status`, and the counts of `sent` and `waiting` emails.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: announcementFind
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AnnouncementView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        Replaces a draft. Takes the same body as `POST /api/announcements`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ANNOUNCEMENT_NOT_DRAFT`, `NOTHING_TO_ANNOUNCE`.
      operationId: announcementReplace
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AnnouncementDraft"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AnnouncementView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ANNOUNCEMENT_NOT_DRAFT
      - 409 NOTHING_TO_ANNOUNCE
      x-roles:
      - ADMIN
  /api/announcements/{id}/email:
    get:
      description: |-
        Returns the rendered email as an HTML document.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOTHING_TO_ANNOUNCE`.
      operationId: announcementEmail
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The email language: `KO`, `EN` or an additional shop language."
        in: query
        name: language
        required: true
        schema:
          type: string
          enum:
          - KO
          - EN
      responses:
        "200":
          content:
            text/html:
              schema:
                type: string
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview an announcement as HTML
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 NOTHING_TO_ANNOUNCE
      x-roles:
      - ADMIN
  /api/announcements/{id}/estimate:
    get:
      description: |-
        `lastAt` is the estimated time of the last email, allowing for queued emails and earlier announcements. `late` is true if that is after `opensAt`, the release's earliest opening.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOTHING_TO_ANNOUNCE`.
      operationId: announcementEstimate
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The planned send time; defaults to now.
        in: query
        name: sendAt
        required: false
        schema:
          type:
          - string
          - "null"
          format: date-time
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AnnouncementEstimate"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Estimate an announcement's audience and duration
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 NOTHING_TO_ANNOUNCE
      x-roles:
      - ADMIN
  /api/announcements/{id}/preview:
    get:
      description: |-
        Returns the rendered email. Once sending has started, this is the email that customers received.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOTHING_TO_ANNOUNCE`.
      operationId: announcementPreview
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The email language: `KO`, `EN` or an additional shop language."
        in: query
        name: language
        required: true
        schema:
          type: string
          enum:
          - KO
          - EN
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EmailPreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 NOTHING_TO_ANNOUNCE
      x-roles:
      - ADMIN
  /api/announcements/{id}/sending:
    delete:
      description: |-
        Reverts a scheduled announcement to a draft, or stops one that is being sent.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: announcementStop
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AnnouncementView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Stop an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        Sends the announcement at `sendAt`, or immediately if that is omitted or in the past. Has no effect once sending has started. Returns 400 for a time after the sale ends, and `ANNOUNCEMENT_NOT_DRAFT` for a stopped announcement.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ANNOUNCEMENT_NOT_DRAFT`, `NOTHING_TO_ANNOUNCE`, `SELLER_INCOMPLETE`.
      operationId: announcementSend
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AnnouncementSending"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AnnouncementView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Send or schedule an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ANNOUNCEMENT_NOT_DRAFT
      - 409 NOTHING_TO_ANNOUNCE
      - 409 SELLER_INCOMPLETE
      x-roles:
      - ADMIN
  /api/announcements/{id}/tests:
    post:
      description: |-
        Sends the email only to `address`, in the given language.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOTHING_TO_ANNOUNCE`.
      operationId: announcementTest
      parameters:
      - description: The announcement ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewAnnouncementTest"
        required: true
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Send a test announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 NOTHING_TO_ANNOUNCE
      x-roles:
      - ADMIN
  /api/audit:
    get:
      description: |-
        Audits the whole shop synchronously. Identify rules by `ruleId`, because the wording of `title` and `name` may change.

        **Roles:** `ADMIN`.
      operationId: shopAuditAudit
      parameters:
      - description: "Whether to check only open findings and changes since the last\
          \ run, as a scheduled audit does."
        in: query
        name: onlyChanges
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Check"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Run a consistency audit
      tags:
      - ShopAudit
      x-roles:
      - ADMIN
  /api/audit/findings:
    get:
      description: |-
        Returns findings, newest first. `subject` is the ID of the affected resource and `subjectKind` its type, such as `ORDER`, `WINE` or `SALE`.

        `holdsOrder` is true while a finding about an order's stock or money is open. A paid order's `hold` is then `IN_DOUBT`, unless it already has another hold. Packing, shipping and pick-up return `ORDER_ON_HOLD`, refunds return `NOT_REFUNDABLE`, and a cancellation's refund is `HELD`.

        **Roles:** `ADMIN`.
      operationId: findingList
      parameters:
      - description: The finding status to filter by.
        in: query
        name: status
        required: false
        schema:
          type: string
          default: OPEN
          enum:
          - OPEN
          - ACKNOWLEDGED
          - RESOLVED
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfFinding"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List audit findings
      tags:
      - Finding
      x-roles:
      - ADMIN
  /api/audit/findings/{id}/acknowledgement:
    post:
      description: |-
        Triggers an audit. From that audit on, the finding no longer counts as a violation or keeps its order on hold.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `FINDING_NOT_FOUND`; 409 `FINDING_NOT_OPEN`.
      operationId: findingAcknowledge
      parameters:
      - description: The finding ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewAcknowledgement"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Finding"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Acknowledge a finding
      tags:
      - Finding
      x-problem-codes:
      - 404 FINDING_NOT_FOUND
      - 409 FINDING_NOT_OPEN
      x-roles:
      - ADMIN
  /api/audit/findings/{id}/repairs:
    get:
      description: |-
        Returns what each available repair would do now. `unavailable` lists services that did not respond. Returns `FINDING_NOT_OPEN` for a resolved finding.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `FINDING_NOT_FOUND`; 409 `FINDING_NOT_OPEN`, `REPAIR_OUTDATED`.
      operationId: findingPreview
      parameters:
      - description: The finding ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OfferedRepairs"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a finding's repairs
      tags:
      - Finding
      x-problem-codes:
      - 404 FINDING_NOT_FOUND
      - 409 FINDING_NOT_OPEN
      - 409 REPAIR_OUTDATED
      x-roles:
      - ADMIN
    post:
      description: |-
        The finding is resolved by the next audit that no longer detects it. Returns `REPAIR_OUTDATED` if the repair has changed since its preview. After a 503, the repair may be partially applied; preview it again to see what remains.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `FINDING_NOT_FOUND`; 409 `FINDING_NOT_OPEN`, `REPAIR_OUTDATED`.
      operationId: findingRepair
      parameters:
      - description: The finding ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ChosenRepair"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Finding"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Run a repair
      tags:
      - Finding
      x-problem-codes:
      - 404 FINDING_NOT_FOUND
      - 409 FINDING_NOT_OPEN
      - 409 REPAIR_OUTDATED
      x-roles:
      - ADMIN
  /api/audit/latest:
    get:
      description: |-
        `percentDone` is present while a background audit is queued or running.

        **Roles:** `ADMIN`.
      operationId: shopAuditLatest
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Findings"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve the latest audit
      tags:
      - ShopAudit
      x-roles:
      - ADMIN
  /api/audit/runs:
    post:
      description: |-
        Runs the same audit as `GET /api/audit`, without the gateway's 55-second timeout. Requests made during a run share the next run. The response is the same as for `GET /api/audit/latest`. Requires the `winemall.auditor.secret` setting.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `NO_AUDITOR_SECRET`.
      operationId: shopAuditStart
      parameters:
      - description: "Whether to check only open findings and changes since the last\
          \ run, as a scheduled audit does."
        in: query
        name: onlyChanges
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Findings"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Start a background audit
      tags:
      - ShopAudit
      x-problem-codes:
      - 409 NO_AUDITOR_SECRET
      x-roles:
      - ADMIN
  /api/auth/account-claims:
    post:
      description: |-
        Send either `email` or `customerId`. Always returns 202. An unclaimed account is emailed a `/claim?token=` link, valid for seven days. Limited to five links per account per day.

        **Roles:** none; no authentication is required.
      operationId: claimAccountRequestClaimLink
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ClaimLinkRequest"
        required: true
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Request an account claim link
      tags:
      - ClaimAccount
    put:
      description: |-
        Confirms the email address, but does not verify age. Omit `marketing` to keep an imported consent. Returns `EMAIL_TAKEN` if another account has confirmed the same mailbox.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`, `PASSWORD_TOO_COMMON`; 403 `UNDER_AGE`; 409 `EMAIL_TAKEN`.
      operationId: claimAccountClaimAccount
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AccountClaim"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Claim an imported account
      tags:
      - ClaimAccount
      x-problem-codes:
      - 400 INVALID_LINK
      - 400 PASSWORD_TOO_COMMON
      - 403 UNDER_AGE
      - 409 EMAIL_TAKEN
  /api/auth/account-claims/previews:
    post:
      description: |-
        Does not consume the token.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: claimAccountPreviewClaim
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ClaimToken"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AccountToClaim"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve an account by claim token
      tags:
      - ClaimAccount
      x-problem-codes:
      - 400 INVALID_LINK
  /api/auth/login:
    post:
      description: |-
        Returns a JWT access token, valid for 15 minutes, and a refresh token, valid for 30 days. With two-factor authentication and a correct password, a missing `code` returns `CODE_REQUIRED` and an incorrect one `WRONG_TWO_FACTOR_CODE`. After 5 consecutive incorrect passwords, the client receives `LOGIN_LOCKED` with `Retry-After`; the first lockout lasts 30 seconds.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `CODE_REQUIRED`, `WRONG_TWO_FACTOR_CODE`; 403 `ACCOUNT_BLOCKED`; 429 `LOGIN_LOCKED`.
      operationId: authLogin
      requestBody:
        content:
          application/json:
            example:
              email: anna@example.com
              password: a long phrase of her own
            schema:
              $ref: "#/components/schemas/Credentials"
        required: true
      responses:
        "200":
          content:
            application/json:
              example:
                accessToken: ACCESS-TOKEN
                tokenType: Bearer
                expiresIn: 900
                refreshToken: REFRESH-TOKEN
              schema:
                $ref: "#/components/schemas/TokenPair"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Log in
      tags:
      - Auth
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 CODE_REQUIRED
      - 401 WRONG_TWO_FACTOR_CODE
      - 403 ACCOUNT_BLOCKED
      - 429 LOGIN_LOCKED
  /api/auth/login-links:
    post:
      description: |-
        Returns 202 for any address. Emails a single-use `/login-link?token=` link, valid for one day, unless the address has an account with a password, a login provider or a staff role. Such an account gets a password reset link.

        **Roles:** none; no authentication is required.
      operationId: sessionRequestLoginLink
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LoginLinkRequest"
        required: true
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Request a login link
      tags:
      - Session
  /api/auth/logout:
    post:
      description: |-
        Revokes the refresh token's session and its access tokens.

        **Roles:** none; no authentication is required.
      operationId: authLogout
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RefreshToken"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Log out
      tags:
      - Auth
  /api/auth/password-resets:
    post:
      description: |-
        Returns 202 for any address. Emails a `/reset?token=` link to a registered user, or a `/claim?token=` link to an unclaimed account.

        **Roles:** none; no authentication is required.
      operationId: resetPasswordRequest
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PasswordResetLinkRequest"
        required: true
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Request a password reset
      tags:
      - ResetPassword
    put:
      description: |-
        Sets a new or a first password, confirms the email address and revokes all sessions. Returns the profile, whose `email` a client needs to log in.

        An unconfirmed customer account may be a stranger's, so the address gets a new account instead. The earlier one becomes a guest, whose orders can be claimed.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`, `PASSWORD_TOO_COMMON`.
      operationId: resetPasswordReset
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Reset"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Reset a password
      tags:
      - ResetPassword
      x-problem-codes:
      - 400 INVALID_LINK
      - 400 PASSWORD_TOO_COMMON
  /api/auth/refresh:
    post:
      description: |-
        Rotates the refresh token. Reusing a token returns `REFRESH_REUSED` and revokes the session. An unknown or expired token returns `BAD_CREDENTIALS`. Sessions can be refreshed for up to 90 days, or 12 hours for staff.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `REFRESH_REUSED`.
      operationId: authRefresh
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RefreshToken"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TokenPair"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Refresh tokens
      tags:
      - Auth
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 REFRESH_REUSED
  /api/bank-statements:
    post:
      description: |-
        Matches a statement's credits to orders. The body is a camt.052, camt.053 or camt.054 document, a ZIP archive of them, or a spreadsheet, with up to 5,000 credits. A spreadsheet requires the fields `date`, `amount` and `remittance`, and can include `time`, `debit`, `direction`, `status`, `type`, `currency`, `payer`, `moreRemittance` and `account`. It is rejected with the `fileError` `UNCONFIRMED_ROW` if a possible credit has an open question; see `POST /api/bank-statements/questions`.

        The import records no payments. It stores new credits and reversals for review at `GET /api/bank-transfers`, and returns row counts. A reversal of a recorded payment puts its order on hold. Previously imported transfers count as `duplicates`, even across file formats. Debits, pending credits, credits older than 90 days, and credits to another account that reference no order are skipped.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 409 `NO_BANK_ACCOUNT`.
      operationId: bankStatementUpload
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      - description: "A spreadsheet's answers, by question ID: `3fa9c1d2e0b47a65:CREDIT,…\
          `. They are saved for files with the same headers."
        in: query
        name: answers
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UploadedStatement"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Import a bank statement
      tags:
      - BankStatement
      x-problem-codes:
      - 409 NO_BANK_ACCOUNT
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-statements/columns:
    post:
      description: |-
        Returns the column mapping for a spreadsheet without importing it. camt files need no mapping.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: bankStatementColumns
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FilePreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a bank statement's columns
      tags:
      - BankStatement
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-statements/questions:
    post:
      description: |-
        Returns what the merchant must confirm before a spreadsheet's rows count as credits: the direction of its amounts, the meaning of each direction, status and type, and whether a row is a balance. Unmapped columns with a usual header for these fields are included. Nothing is imported or saved.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: bankStatementQuestions
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      - description: "The answers so far, by question ID: `3fa9c1d2e0b47a65:CREDIT,…\
          `."
        in: query
        name: answers
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StatementQuestions"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a bank statement's questions
      tags:
      - BankStatement
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-transfers:
    get:
      description: |-
        Returns imported transfers, which are retained for about three months.

        A matched transfer's `effect` assumes that its order's earlier transfers are recorded first. `exactMatch` is true if the transfer references its order and equals the outstanding balance. A `NAME_AND_AMOUNT` match is only a suggestion. A transfer with a `notCountedReason` can only be dismissed.

        A transfer that references several orders and equals their balances is listed once per order, with `wholeAmount`. If two files have different texts for a transfer, it has a `secondText` and the effect `TEXTS_DIFFER`.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: bankTransferList
      parameters:
      - description: "The status to filter by. `OPEN` covers `MATCHED`, `UNMATCHED`\
          \ and `NOT_COUNTED`; `DECIDED` covers `RECORDED` and `DISMISSED`."
        in: query
        name: state
        required: true
        schema:
          type: string
          enum:
          - OPEN
          - MATCHED
          - UNMATCHED
          - NOT_COUNTED
          - DECIDED
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfBankTransferView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List bank transfers
      tags:
      - BankTransfer
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/bank-transfers/confirmations:
    post:
      description: |-
        Records each transfer as a payment entry on its matched order, like `POST /api/orders/{id}/money-entries`, without waiting for the orders to become paid. Acknowledge any `effect` other than `PAYS` by sending it as `accept`.

        `result` is `DONE`, `UNCHANGED` if already recorded, or the reason the transfer was skipped. `CHANGED` means that it was dismissed or is not matched to `orderId`. `OWN_UPLOAD` means that the order belongs to the only staff member who uploaded the transfer.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: bankTransferConfirm
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TransferConfirmations"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TransferResults"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Confirm bank transfers
      tags:
      - BankTransfer
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-transfers/dismissals:
    post:
      description: |-
        Marks transfers as not to be recorded. Later imports do not restore them. `result` is `DONE`, `UNCHANGED`, or `CHANGED` if the transfer is already recorded. It is `OWN_ORDER` if the matched order is the caller's, and `CONFLICT_OF_INTEREST` if the order belongs to a sale that the caller entered.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: bankTransferDismiss
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TransferDismissals"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TransferResults"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Dismiss bank transfers
      tags:
      - BankTransfer
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-transfers/{id}/assignment:
    post:
      description: |-
        Records a transfer that is unmatched or matched to another order. Unless it pays the order exactly, the request fails with `EFFECT_NOT_ACCEPTED` and an `effect`; retry with that value as `accept`. Payments for a reinstated order go to the new order. To undo an assignment, void the order's payment entry.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`, `OWN_UPLOAD`; 404 `ORDER_NOT_FOUND`, `TRANSFER_NOT_FOUND`; 409 `EFFECT_NOT_ACCEPTED`, `NO_OFFLINE_PAYMENT`, `TOO_MANY_ENTRIES`, `TRANSFER_DECIDED`, `TRANSFER_NOT_COUNTED`.
      operationId: bankTransferAssign
      parameters:
      - description: The bank transfer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TransferAssignment"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BankTransferView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Assign a bank transfer to an order
      tags:
      - BankTransfer
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 403 OWN_UPLOAD
      - 404 ORDER_NOT_FOUND
      - 404 TRANSFER_NOT_FOUND
      - 409 EFFECT_NOT_ACCEPTED
      - 409 NO_OFFLINE_PAYMENT
      - 409 TOO_MANY_ENTRIES
      - 409 TRANSFER_DECIDED
      - 409 TRANSFER_NOT_COUNTED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-transfers/{id}/dismissal:
    delete:
      description: |-
        Undoes a dismissal. Has no effect on an open transfer.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `TRANSFER_NOT_FOUND`; 409 `TRANSFER_DECIDED`.
      operationId: bankTransferReopen
      parameters:
      - description: The bank transfer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BankTransferView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Reopen a bank transfer
      tags:
      - BankTransfer
      x-problem-codes:
      - 404 TRANSFER_NOT_FOUND
      - 409 TRANSFER_DECIDED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/billing-addresses/latest:
    get:
      description: |-
        Returns the billing address last used on the caller's orders, to prefill the next one.

        **Roles:** `CUSTOMER`.
      operationId: orderInvoiceLatestBillingAddress
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LatestBillingAddress"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your latest billing address
      tags:
      - OrderInvoice
      x-roles:
      - CUSTOMER
  /api/carriers:
    get:
      description: |-
        Returns the carriers in the shop's country whose parcels get a `trackingUrl`.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: fulfilmentListCarriers
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  type: string
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List carriers
      tags:
      - Fulfilment
      x-roles:
      - CELLAR
      - ADMIN
  /api/checkout:
    get:
      description: |-
        Returns the pick-up stores, and the payment methods and payment windows for catalogue orders. No order or account is required. Anonymous callers get the methods offered to all customers; logged-in customers also get those offered to their groups.

        **Roles:** none; no authentication is required.
      operationId: orderPaymentMethodsCheckoutOptions
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CheckoutOptions"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security:
      - {}
      - token: []
      summary: Retrieve checkout options
      tags:
      - OrderPaymentMethods
  /api/coupon-campaigns:
    get:
      description: |-
        Customers claim a coupon with `POST /api/coupon-campaigns/{campaignId}/claims`.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: campaignList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfCampaign"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List coupon campaigns
      tags:
      - Campaign
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
    post:
      description: |-
        The discount `type` is `AMOUNT` or `PERCENT`. A campaign can have up to 1,000,000 coupons.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: campaignCreate
      parameters:
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            example:
              name: Spring
              discount:
                type: PERCENT
                value: 10
                max: 20000
              quantity: 500
              validUntil: 2027-04-30T15:00:00Z
            schema:
              $ref: "#/components/schemas/CreateCampaign"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Campaign"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a coupon campaign
      tags:
      - Campaign
      x-problem-codes:
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/coupon-campaigns/receipt-keys:
    get:
      description: |-
        Returns a JSON Web Key Set (JWKS).

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: campaignReportReceiptKeys
      responses:
        "200":
          content:
            application/json:
              schema:
                type: object
                additionalProperties: {}
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List claim receipt public keys
      tags:
      - CampaignReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/coupon-campaigns/{campaignId}:
    get:
      description: |-
        Claims made just before the start enter a lottery. `lotteryHash` is the hash of the lottery secret.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignFind
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Campaign"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve a coupon campaign
      tags:
      - Campaign
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 CAMPAIGN_NOT_FOUND
  /api/coupon-campaigns/{campaignId}/admissions:
    get:
      description: |-
        Available after the campaign ends. See `docs/reference/admission-log.md` for the format.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CAMPAIGN_NOT_FOUND`; 409 `CAMPAIGN_NOT_OVER`.
      operationId: campaignReportAdmissions
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/x-ndjson:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Download a campaign's admission log
      tags:
      - CampaignReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 CAMPAIGN_NOT_FOUND
      - 409 CAMPAIGN_NOT_OVER
      x-roles:
      - CUSTOMER
  /api/coupon-campaigns/{campaignId}/audit:
    get:
      description: |-
        Returns the counts from Redis and PostgreSQL, which should match.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignReportAudit
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PoolAudit"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Check a campaign's consistency
      tags:
      - CampaignReport
      x-problem-codes:
      - 404 CAMPAIGN_NOT_FOUND
      x-roles:
      - ADMIN
  /api/coupon-campaigns/{campaignId}/claims:
    post:
      description: |-
        Returns 201 with the outcome `ASSIGNED` and a `couponCode`, or 202 with `WAITLISTED` and a waitlist `position`. A retry returns 200 with the current state.

        Returns `CAMPAIGN_NOT_OPEN` before `validFrom`, after `validUntil` and while the campaign is paused, and 503 while Redis is unavailable.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `EMAIL_NOT_CONFIRMED`, `INELIGIBLE`; 404 `CAMPAIGN_NOT_FOUND`; 409 `CAMPAIGN_NOT_OPEN`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: claimClaim
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimResponse"
          description: Already claimed
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimResponse"
          description: ASSIGNED
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimResponse"
          description: WAITLISTED
        default:
          $ref: "#/components/responses/Problem"
      summary: Claim a coupon
      tags:
      - Claim
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 EMAIL_NOT_CONFIRMED
      - 403 INELIGIBLE
      - 404 CAMPAIGN_NOT_FOUND
      - 409 CAMPAIGN_NOT_OPEN
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/coupon-campaigns/{campaignId}/claims/me:
    delete:
      description: |-
        To return an assigned coupon, use `DELETE /api/coupons/{code}`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `NOT_WAITING`.
      operationId: claimLeave
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Leave a campaign's waitlist
      tags:
      - Claim
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 NOT_WAITING
      x-roles:
      - CUSTOMER
    get:
      description: |-
        Returns the current customer's coupon or waitlist position.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CAMPAIGN_NOT_FOUND`, `CLAIM_NOT_FOUND`; 409 `CAMPAIGN_NOT_OPEN`.
      operationId: claimFindMine
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimResponse"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your claim
      tags:
      - Claim
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 CAMPAIGN_NOT_FOUND
      - 404 CLAIM_NOT_FOUND
      - 409 CAMPAIGN_NOT_OPEN
      x-roles:
      - CUSTOMER
  /api/coupon-campaigns/{campaignId}/claims/me/receipt:
    get:
      description: |-
        The receipt is a JWS (ES256) of `sub`, `pool`, `number`, `units`, `arrivedAt` and `admittedAt`. It exists only for customers with a coupon. Verify it with the keys from `GET /api/coupon-campaigns/receipt-keys`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CLAIM_NOT_FOUND`.
      operationId: claimReceipt
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Receipt"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your claim receipt
      tags:
      - Claim
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 CLAIM_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/coupon-campaigns/{campaignId}/close:
    post:
      description: |-
        Stops further coupons from being claimed or issued. With `revoke`, also invalidates unused coupons.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignClose
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CloseCampaign"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Campaign"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: End a coupon campaign
      tags:
      - Campaign
      x-problem-codes:
      - 404 CAMPAIGN_NOT_FOUND
      x-roles:
      - ADMIN
  /api/coupon-campaigns/{campaignId}/issues:
    post:
      description: |-
        New coupons go to the waitlist first. Returns `CAMPAIGN_NOT_OPEN` if the campaign has ended.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CAMPAIGN_NOT_FOUND`; 409 `CAMPAIGN_LIMIT_REACHED`, `CAMPAIGN_NOT_OPEN`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: campaignIssue
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/IssueCoupons"
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Campaign"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Add coupons to a campaign
      tags:
      - Campaign
      x-problem-codes:
      - 404 CAMPAIGN_NOT_FOUND
      - 409 CAMPAIGN_LIMIT_REACHED
      - 409 CAMPAIGN_NOT_OPEN
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/coupon-campaigns/{campaignId}/resume:
    post:
      description: |-
        A campaign pauses automatically when its counts in Redis and PostgreSQL differ.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignResume
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Campaign"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Resume a coupon campaign
      tags:
      - Campaign
      x-problem-codes:
      - 404 CAMPAIGN_NOT_FOUND
      x-roles:
      - ADMIN
  /api/coupon-campaigns/{campaignId}/statistics:
    get:
      description: |-
        Returns total and per-second counts of `requests`, `admitted`, `waiting`, `duplicates` and `returned`. After the campaign ends, `series` covers only the last 90 days.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignReportStatistics
      parameters:
      - description: The campaign ID.
        in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PoolStatistics"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve campaign statistics
      tags:
      - CampaignReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 CAMPAIGN_NOT_FOUND
  /api/coupons:
    get:
      description: |-
        To redeem a coupon, send its code as an order's `promoCode`.

        **Roles:** `CUSTOMER`.
      operationId: ownCouponList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfOwnCoupon"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List your coupons
      tags:
      - OwnCoupon
      x-roles:
      - CUSTOMER
  /api/coupons/{code}:
    delete:
      description: |-
        Codes ignore case and hyphens; I and L are read as 1, and O as 0. A coupon cannot be returned while an order uses it.

        Returns 429 after 10 invalid codes per account (including those in orders) or 100 per IP address within 10 minutes.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `COUPON_NOT_FOUND`; 409 `COUPON_IN_USE`.
      operationId: couponReturnCreate
      parameters:
      - description: The coupon code.
        in: path
        name: code
        required: true
        schema:
          type: string
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Return a coupon
      tags:
      - CouponReturn
      x-problem-codes:
      - 404 COUPON_NOT_FOUND
      - 409 COUPON_IN_USE
      x-roles:
      - CUSTOMER
  /api/customer-groups:
    get:
      description: |-
        `consenting` counts the members who may be sent marketing emails.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerGroupCustomerGroups
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/CustomerGroup"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List customer groups
      tags:
      - CustomerGroup
      x-roles:
      - SUPPORT
      - ADMIN
    post:
      description: |-
        The name can be up to 60 characters and must be unique, ignoring case.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `GROUP_NAME_TAKEN`.
      operationId: customerGroupCreateGroup
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GroupName"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CustomerGroup"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a customer group
      tags:
      - CustomerGroup
      x-problem-codes:
      - 409 GROUP_NAME_TAKEN
      x-roles:
      - ADMIN
  /api/customer-groups/{id}:
    delete:
      description: |-
        User accounts are kept. A sale tier that refers to the deleted group matches no customers.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerGroupDeleteGroup
      parameters:
      - description: The customer group ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a customer group
      tags:
      - CustomerGroup
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        The name can be up to 60 characters and must be unique, ignoring case.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `GROUP_NAME_TAKEN`.
      operationId: customerGroupRenameGroup
      parameters:
      - description: The customer group ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GroupName"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Rename a customer group
      tags:
      - CustomerGroup
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 GROUP_NAME_TAKEN
      x-roles:
      - ADMIN
  /api/customer-groups/{id}/claim-links:
    post:
      description: |-
        Emails a claim link to the group's unclaimed, unblocked accounts. Skips accounts with a valid staff invitation (`invitedBefore`) and, by default, those that opted out of marketing (`optedOut`).

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: groupInvitationInviteGroup
      parameters:
      - description: The customer group ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: Whether to also invite customers who opted out of marketing.
        in: query
        name: includeOptedOut
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GroupInvitations"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Send account invitations to a group
      tags:
      - GroupInvitation
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/customer-groups/{id}/members:
    get:
      description: |-
        Returns members sorted by name.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerGroupGroupMembers
      parameters:
      - description: The customer group ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/GroupMember"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List group members
      tags:
      - CustomerGroup
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
    post:
      description: |-
        Each list accepts up to 1,000 IDs; unknown IDs are ignored. A customer can belong to up to 20 groups. Access tokens reflect the change after the next refresh.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `TOO_MANY_GROUPS`.
      operationId: customerGroupChangeGroupMembers
      parameters:
      - description: The customer group ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GroupChange"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Add or remove group members
      tags:
      - CustomerGroup
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 TOO_MANY_GROUPS
      x-roles:
      - ADMIN
  /api/customers:
    get:
      description: |-
        Returns up to 20 customers that match part of a recipient's name, or the last 4 to 8 digits of a phone number. Returns 503 if user-service is unavailable.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerSearch
      parameters:
      - description: "A phone number, or part of a recipient's name."
        in: query
        name: q
        required: true
        schema:
          type: string
          maxLength: 200
          minLength: 0
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/FoundCustomer"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Search customers by delivery details
      tags:
      - Customer
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/directory:
    get:
      description: |-
        Returns customers with their spending, newest first by default. Returns 503 if user-service is unavailable.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerDirectoryCustomerDirectory
      parameters:
      - description: The customer group ID to filter by.
        in: query
        name: group
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: The account category to filter by.
        in: query
        name: only
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - CONSENTING
          - NOT_CONSENTING
          - UNCLAIMED
      - description: The sort order; defaults to `NEWEST`.
        in: query
        name: sort
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - NEWEST
          - NAME
          - SPENT
          - LAST_ORDER
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfListedCustomer"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List customers
      tags:
      - CustomerDirectory
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/claims:
    get:
      description: |-
        Returns the 20 most recent coupons and waitlist entries, without coupon codes.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerClaimsList
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "True to return all claims, for a data export."
        in: query
        name: all
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/CustomerClaim"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's coupon claims
      tags:
      - CustomerClaims
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/contact:
    get:
      description: |-
        Contact details are retained only while the shop may owe the customer money: a paid order has not arrived, a return is open, or a refund is pending or can still fail.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerContact
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Contact"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a deleted customer's contact details
      tags:
      - Customer
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/orders:
    get:
      description: |-
        Returns the customer's orders, newest first.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerOrderList
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfOrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's orders
      tags:
      - CustomerOrder
      x-roles:
      - SUPPORT
      - ADMIN
    post:
      description: |-
        Places an order on a customer's behalf, such as a phone order. Works like `POST /api/orders`, without `termsVersion`, `confirmedAge` and `Prefer`. The customer is notified by email, and accepts the terms by paying. The order records the staff member in `placedBy`, and has the same payment window as a filled backorder. `EMAIL_NOT_CONFIRMED` and `ADULT_CHECK_REQUIRED` refer to the customer.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `EMAIL_NOT_CONFIRMED`, `OWN_ORDER`; 404 `CUSTOMER_NOT_FOUND`; 409 `BACKORDER_LIMIT_REACHED`, `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `ORDERING_PAUSED`, `REQUEST_IN_PROGRESS`, `SHOP_ON_HOLIDAY`, `UNPAID_LIMIT_REACHED`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: customerOrderPlace
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewOrder"
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Place an order for a customer
      tags:
      - CustomerOrder
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 EMAIL_NOT_CONFIRMED
      - 403 OWN_ORDER
      - 404 CUSTOMER_NOT_FOUND
      - 409 BACKORDER_LIMIT_REACHED
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 ORDERING_PAUSED
      - 409 REQUEST_IN_PROGRESS
      - 409 SHOP_ON_HOLIDAY
      - 409 UNPAID_LIMIT_REACHED
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/participations:
    get:
      description: |-
        Returns the customer's last 20 sales, including allocations, and the shop's last three sales. `result` is a rejection reason, `WAITLISTED`, `LEFT` or `NOT_SERVED`, or for a ballot `LOT_ENTERED`, `LOT_WITHDRAWN` or `LOT_EXCLUDED`. Quantities are summed across a sale's wines. Each rejection is listed once, and retained for 30 days after the sale.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerListParticipations
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "True to return all sales instead of the newest 20, for a data\
          \ export."
        in: query
        name: all
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Participation"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's sale activity
      tags:
      - Customer
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/release-reminders:
    get:
      description: |-
        For a data export by staff.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: releaseReminderListOfCustomer
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/RemindedRelease"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's release reminders
      tags:
      - ReleaseReminder
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/restock-subscriptions:
    get:
      description: |-
        For a data export by staff.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: restockSubscriptionListOfCustomer
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/SubscribedProduct"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's back-in-stock subscriptions
      tags:
      - RestockSubscription
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/spending:
    get:
      description: |-
        Returns the customer's payments less refunds and chargebacks. Test payments are excluded once the shop is live.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerDirectoryCustomerSpending
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Spending"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a customer's spending
      tags:
      - CustomerDirectory
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/unpaid-limit:
    delete:
      description: |-
        Removes the customer-specific limit, so that the shop-wide limit applies.

        **Roles:** `ADMIN`.
      operationId: customerReset
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Reset a customer's unpaid bottle limit
      tags:
      - Customer
      x-roles:
      - ADMIN
    get:
      description: |-
        The limit applies across all unpaid orders; 0 means no limit. Orders placed or granted by staff can exceed it.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerFind
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UnpaidLimit"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a customer's unpaid bottle limit
      tags:
      - Customer
      x-roles:
      - SUPPORT
      - ADMIN
    put:
      description: |-
        The new limit must exceed the shop-wide limit.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CUSTOMER_NOT_FOUND`.
      operationId: customerRaise
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewUnpaidLimit"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UnpaidLimit"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Raise a customer's unpaid bottle limit
      tags:
      - Customer
      x-problem-codes:
      - 404 CUSTOMER_NOT_FOUND
      x-roles:
      - ADMIN
  /api/databases:
    get:
      description: |-
        Reports data loss and clock skew for each service. `dataLoss` is present if a database lost changes between `lostAfter` and `noticedAt`, until an administrator resolves it. After a loss of order, stock, coupon or saga data, shipping, marking as ready, pick-up and tracking file rows fail with `SHIPPING_STOPPED` until the next audit completes.

        `differingClocks` lists `PostgreSQL` or `Redis` if its clock differs from the service's by more than 2 seconds.

        **Roles:** `ADMIN`.
      operationId: databasesList
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Databases"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve database health
      tags:
      - Databases
      x-roles:
      - ADMIN
  /api/databases/{service}/data-losses/{id}/resolution:
    post:
      description: |-
        Sales suspended by the data loss resume within 3 seconds. This endpoint is idempotent. Returns 503 if the service does not respond.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: databasesResolve
      parameters:
      - description: The name of the service that owns the database.
        in: path
        name: service
        required: true
        schema:
          type: string
      - description: The data loss ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DataLossResolution"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DatabaseState"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Resolve a data loss
      tags:
      - Databases
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/dead-letters:
    get:
      description: |-
        Returns dead letters from all services, newest first. Payloads are truncated to 8,000 characters. `unavailable` lists services that did not respond. Returns 503 if none responded.

        **Roles:** `ADMIN`.
      operationId: deadLettersSearch
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      - description: The source topic to filter by.
        in: query
        name: topic
        required: false
        schema:
          type:
          - string
          - "null"
      - description: The status to filter by.
        in: query
        name: status
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - WAITING
          - REDRIVEN
          - DISCARDED
      - description: "A record key, message ID, message type, or part of the error\
          \ or payload."
        in: query
        name: q
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterPage"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List dead letters
      tags:
      - DeadLetters
      x-roles:
      - ADMIN
  /api/dead-letters/{id}/discard:
    post:
      description: |-
        This endpoint is idempotent. Returns `WRONG_STATUS` if the message was redriven, and 503 if its service may be unavailable.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: deadLettersDiscard
      parameters:
      - description: The dead letter ID.
        in: path
        name: id
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Discard"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Discard a dead letter
      tags:
      - DeadLetters
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/dead-letters/{id}/redrive:
    post:
      description: |-
        Reprocesses the message. It becomes `REDRIVEN`, or stays `WAITING` with the new `error` in `actions`. Retrying a successful redrive has no effect. Returns `WRONG_STATUS` if it was discarded, and 503 if its service may be unavailable.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: deadLettersRedrive
      parameters:
      - description: The dead letter ID.
        in: path
        name: id
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Redrive a dead letter
      tags:
      - DeadLetters
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/discount-codes:
    get:
      description: |-
        Returns the newest first, including closed and expired codes.

        **Roles:** `ADMIN`.
      operationId: discountCodeList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfDiscountCodeView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List discount codes
      tags:
      - DiscountCode
      x-roles:
      - ADMIN
    post:
      description: |-
        Any customer can send the code as an order's `promoCode`. To change its terms, close it and create it again.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `DISCOUNT_CODE_EXISTS`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: discountCodeCreate
      parameters:
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateDiscountCode"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DiscountCodeView"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a discount code
      tags:
      - DiscountCode
      x-problem-codes:
      - 409 DISCOUNT_CODE_EXISTS
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/discount-codes/quotes:
    post:
      description: |-
        Returns the terms of a usable discount code, without reserving a use. A code with a limit per customer returns `EMAIL_NOT_CONFIRMED` unless the caller has a confirmed email address.

        Returns 429, even for a valid code, after 10 unknown codes per account (including those in orders) or 100 per IP address within 10 minutes.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `EMAIL_NOT_CONFIRMED`; 404 `DISCOUNT_CODE_NOT_FOUND`; 409 `DISCOUNT_CODE_ALREADY_USED`, `DISCOUNT_CODE_EXPIRED`, `DISCOUNT_CODE_NOT_YET_VALID`, `DISCOUNT_CODE_USED_UP`.
      operationId: discountCodeQuote
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DiscountQuery"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DiscountQuote"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security:
      - {}
      - token: []
      summary: Create a discount quote
      tags:
      - DiscountCode
      x-problem-codes:
      - 403 EMAIL_NOT_CONFIRMED
      - 404 DISCOUNT_CODE_NOT_FOUND
      - 409 DISCOUNT_CODE_ALREADY_USED
      - 409 DISCOUNT_CODE_EXPIRED
      - 409 DISCOUNT_CODE_NOT_YET_VALID
      - 409 DISCOUNT_CODE_USED_UP
  /api/discount-codes/{id}/close:
    post:
      description: |-
        Rejects further uses. Orders that use the code keep their discount.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `DISCOUNT_CODE_NOT_FOUND`.
      operationId: discountCodeClose
      parameters:
      - description: The discount code ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DiscountCodeView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Close a discount code
      tags:
      - DiscountCode
      x-problem-codes:
      - 404 DISCOUNT_CODE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/fulfilment:
    get:
      description: |-
        Returns whether the shop offers pick-up and delivery, and the domestic delivery cost for one bottle.

        **Roles:** none; no authentication is required.
      operationId: fulfilmentListOptions
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Offered"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve fulfilment options
      tags:
      - Fulfilment
  /api/guest-orders:
    get:
      description: |-
        Returns up to 100 orders that guests placed with exactly your confirmed address, ignoring case, newest first. Omits orders that you have declined, and those that ended unpaid. Returns 503 if user-service is unavailable.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `EMAIL_NOT_CONFIRMED`.
      operationId: orderList_1
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List guest orders with your email address
      tags:
      - Order
      x-problem-codes:
      - 403 EMAIL_NOT_CONFIRMED
      x-roles:
      - CUSTOMER
  /api/guest-orders/{id}:
    delete:
      description: |-
        Removes the order from your list. The guest keeps it, and it is still fulfilled. This endpoint is idempotent.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `EMAIL_NOT_CONFIRMED`; 404 `ORDER_NOT_FOUND`.
      operationId: orderDecline
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Decline a guest order
      tags:
      - Order
      x-problem-codes:
      - 403 EMAIL_NOT_CONFIRMED
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/guest-orders/{id}/claim:
    post:
      description: |-
        Moves the order to your account with its invoices, returns and refunds. Its replacements and the orders in its box move too. The guest's session loses access. This endpoint is idempotent.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `EMAIL_NOT_CONFIRMED`; 404 `ORDER_NOT_FOUND`.
      operationId: orderClaim
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Claim a guest order
      tags:
      - Order
      x-problem-codes:
      - 403 EMAIL_NOT_CONFIRMED
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/holiday:
    delete:
      description: |-
        Reopens the shop immediately, or cancels a scheduled holiday.

        **Roles:** `ADMIN`.
      operationId: holidayRemove
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: End the holiday
      tags:
      - Holiday
      x-roles:
      - ADMIN
    get:
      description: |-
        Returns the current or next holiday. While `closed` is true, new orders, entries, allocation requests and grants fail with `SHOP_ON_HOLIDAY`, which includes `until` and `message`. Idempotent retries of earlier orders still return their stored response. A holiday extends customers' deadlines.

        **Roles:** none; no authentication is required.
      operationId: holidayFind
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HolidayView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve the holiday
      tags:
      - Holiday
    put:
      description: |-
        Replaces any existing holiday. `from` defaults to now, and `until` must be within a year.

        **Roles:** `ADMIN`.
      operationId: holidaySet
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewHoliday"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HolidayView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Schedule a holiday
      tags:
      - Holiday
      x-roles:
      - ADMIN
  /api/invoices:
    get:
      description: |-
        Returns invoices and credit notes, newest first. Documents for test payments are excluded once the shop is live.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: invoiceList
      parameters:
      - description: "The month of issue in the shop's time zone, such as `2027-01`."
        in: query
        name: month
        required: false
        schema:
          type:
          - string
          - "null"
          pattern: "^(?:[0-9]{4}-(0[1-9]|1[0-2]))$"
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfInvoiceView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List invoices
      tags:
      - Invoice
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/invoices/archive:
    get:
      description: |-
        Returns a ZIP archive with the PDF of each invoice and credit note issued in `month`, and their amounts in `list.csv`. Credit note amounts are negative in that file.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: invoiceArchive
      parameters:
      - description: "The month of issue in the shop's time zone, such as `2027-01`."
        in: query
        name: month
        required: true
        schema:
          type: string
          pattern: "^(?:[0-9]{4}-(0[1-9]|1[0-2]))$"
      responses:
        "200":
          content:
            application/zip:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Export a month's invoices
      tags:
      - Invoice
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/invoices/status:
    get:
      description: |-
        `failures` lists up to 100 orders whose documents could not be issued; these are retried automatically. `withMissingLetters` and `dataLoss` cover the last seven days.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: invoiceStatus
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/InvoiceStatus"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve the invoicing status
      tags:
      - Invoice
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/invoices/{id}:
    get:
      description: |-
        Returns an invoice or credit note. Available to its customer and to the `SUPPORT` and `ACCOUNTING` roles.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `INVOICE_NOT_FOUND`.
      operationId: invoiceFind
      parameters:
      - description: The invoice or credit note ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/InvoiceView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an invoice
      tags:
      - Invoice
      x-problem-codes:
      - 404 INVOICE_NOT_FOUND
      x-roles:
      - CUSTOMER
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/invoices/{id}/pdf:
    get:
      description: |-
        Returns an invoice or credit note as an immutable PDF/A-3 with Factur-X data, or 404 if it was erased. Available to its customer and to the `SUPPORT` and `ACCOUNTING` roles.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `INVOICE_NOT_FOUND`.
      operationId: invoiceDownload
      parameters:
      - description: The invoice or credit note ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/pdf:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Download an invoice
      tags:
      - Invoice
      x-problem-codes:
      - 404 INVOICE_NOT_FOUND
      x-roles:
      - CUSTOMER
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/keys:
    get:
      description: |-
        Returns API keys without their secrets, newest first.

        **Roles:** `ADMIN`.
      operationId: apiKeyList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfApiKey"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List API keys
      tags:
      - ApiKey
      x-roles:
      - ADMIN
    post:
      description: |-
        The `key` is returned only in this response. Integrations send it in place of an access token. Requires a login within the last five minutes (step-up authentication).

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`.
      operationId: apiKeyCreate
      requestBody:
        content:
          application/json:
            example:
              name: Point of sale
              roles:
              - CELLAR
            schema:
              $ref: "#/components/schemas/NewApiKey"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CreatedApiKey"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create an API key
      tags:
      - ApiKey
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      x-roles:
      - ADMIN
  /api/keys/{id}:
    delete:
      description: |-
        The key stops working within a second or two.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: apiKeyRevoke
      parameters:
      - description: The API key ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Revoke an API key
      tags:
      - ApiKey
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/login-providers:
    get:
      description: |-
        Returns the configured OpenID Connect providers.

        **Roles:** none; no authentication is required.
      operationId: providerLoginProviders
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/LoginProvider"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List login providers
      tags:
      - Provider
  /api/marketing/unsubscribe:
    get:
      description: |-
        Redirects (303) to a confirmation page, without unsubscribing.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: marketingShowUnsubscribePage
      parameters:
      - description: The token from the emailed link.
        in: query
        name: token
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "303":
          description: See Other
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Show the marketing unsubscribe page
      tags:
      - Marketing
      x-problem-codes:
      - 400 INVALID_LINK
    post:
      description: |-
        One-click unsubscribe (RFC 8058). It is idempotent, accepts any origin and ignores the body. The link never expires, but returns `INVALID_LINK` once the account is deleted.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: marketingEndMarketing
      parameters:
      - description: The token from the emailed link.
        in: query
        name: token
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Unsubscribe from marketing emails
      tags:
      - Marketing
      x-problem-codes:
      - 400 INVALID_LINK
  /api/notifications:
    get:
      description: |-
        Returns emails, newest first. An email over its recipient's daily quota is `WITHDRAWN`, with the reason in `lastError`. A payment request is `WITHDRAWN` if its order was paid or ended before sending.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: notificationList
      parameters:
      - description: The order ID to filter by.
        in: query
        name: orderId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: The recipient address to filter by.
        in: query
        name: recipient
        required: false
        schema:
          type:
          - string
          - "null"
      - description: The customer ID to filter by.
        in: query
        name: customerId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: The delivery status to filter by.
        in: query
        name: status
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - WAITING_FOR_ADDRESS
          - PENDING
          - SENDING
          - SENT
          - FAILED
          - IN_DOUBT
          - WITHDRAWN
          - SUPPRESSED
          - RECIPIENT_DELETED
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfEmailSummary"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List emails
      tags:
      - Notification
      x-roles:
      - SUPPORT
      - ADMIN
  /api/notifications/mine:
    get:
      description: |-
        Returns only emails addressed to the current user.

        **Roles:** `CUSTOMER`.
      operationId: notificationListMine
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfEmailSummary"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List your emails
      tags:
      - Notification
      x-roles:
      - CUSTOMER
  /api/notifications/new-order-recipients:
    get:
      description: |-
        Returns up to 5 addresses that are notified of each paid order.

        **Roles:** `ADMIN`.
      operationId: newOrderRecipientFind
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Recipients"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List new order notification recipients
      tags:
      - NewOrderRecipient
      x-roles:
      - ADMIN
    put:
      description: |-
        Each of up to 5 addresses receives an email for every order paid after it was added. For pick-up orders, the email is delayed by 30 seconds and skipped if the order has been picked up by then.

        **Roles:** `ADMIN`.
      operationId: newOrderRecipientReplace
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Recipients"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Recipients"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Set new order notification recipients
      tags:
      - NewOrderRecipient
      x-roles:
      - ADMIN
  /api/notifications/suppressions:
    get:
      description: |-
        Returns addresses suppressed after a `BOUNCE` or `COMPLAINT`, newest first.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: suppressionList
      parameters:
      - description: The email address to filter by.
        in: query
        name: address
        required: false
        schema:
          type:
          - string
          - "null"
      - description: "True for active suppressions only, false for lifted ones only."
        in: query
        name: inForce
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSuppression"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List email suppressions
      tags:
      - Suppression
      x-roles:
      - SUPPORT
      - ADMIN
  /api/notifications/suppressions/{id}/lift:
    post:
      description: |-
        Allows emails to the address again. The entry remains listed, with the `reason` and the staff member who lifted it.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ALREADY_LIFTED`.
      operationId: suppressionLift
      parameters:
      - description: The suppression ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SuppressionLift"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Suppression"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Lift an email suppression
      tags:
      - Suppression
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ALREADY_LIFTED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/notifications/{id}/resend:
    post:
      description: |-
        Returns `WRONG_STATUS` unless the email is `SENT`, `FAILED`, `IN_DOUBT` or `SUPPRESSED`, and for a reminder past its deadline. Returns `EMAIL_OUTDATED` if a later email supersedes it, as when a payment request is followed by a newer one or its order is paid or ends.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ADDRESS_SUPPRESSED`, `EMAIL_OUTDATED`, `WRONG_STATUS`.
      operationId: notificationResend
      parameters:
      - description: The email ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EmailSummary"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Resend an email
      tags:
      - Notification
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ADDRESS_SUPPRESSED
      - 409 EMAIL_OUTDATED
      - 409 WRONG_STATUS
      x-roles:
      - SUPPORT
      - ADMIN
  /api/notifications/{id}/text:
    get:
      description: |-
        Codes and link tokens are redacted. Order emails return the text as last sent, until the customer deletes their account. Other emails are re-rendered with the current settings.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: notificationText
      parameters:
      - description: The email ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EmailText"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an email's text
      tags:
      - Notification
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/offline-payments:
    get:
      description: |-
        Returns orders with an offline payment that is awaited, missing or overpaid, oldest first.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: moneyEntryList
      parameters:
      - description: "The balance to filter by: `AWAITED` (the order is unpaid), `MISSING`\
          \ (the entry that paid it was voided) or `SURPLUS` (overpaid)."
        in: query
        name: state
        required: true
        schema:
          type: string
          enum:
          - AWAITED
          - MISSING
          - SURPLUS
      - description: The payment method to filter by.
        in: query
        name: method
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfOrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List outstanding offline payments
      tags:
      - MoneyEntry
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/opening:
    get:
      description: |-
        All `gaps` must be resolved before the shop first opens. Until it is open, orders, entries and allocation requests from non-staff callers fail with `SHOP_NOT_OPEN`.

        **Roles:** `ADMIN`.
      operationId: openingChecklist
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Checklist"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve the launch checklist
      tags:
      - Opening
      x-roles:
      - ADMIN
  /api/opening/email:
    get:
      description: |-
        `last` is the latest test email, in the format of `GET /api/notifications`.

        **Roles:** `ADMIN`.
      operationId: openingLastEmail
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EmailTest"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve the email provider status
      tags:
      - Opening
      x-roles:
      - ADMIN
    post:
      description: |-
        Check the result with `GET /api/opening/email`.

        **Roles:** `ADMIN`.
      operationId: openingSendEmail
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewTestEmail"
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EmailTest"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Send a test email
      tags:
      - Opening
      x-roles:
      - ADMIN
  /api/opening/identification:
    get:
      description: |-
        `state` is `WORKS`, `NOT_SET_UP`, `KEY_REJECTED` or `NO_RESPONSE`.

        **Roles:** `ADMIN`.
      operationId: openingProbeIdentification
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderStatus"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Test the identity verification provider
      tags:
      - Opening
      x-roles:
      - ADMIN
  /api/opening/payments:
    get:
      description: |-
        Checks whether the provider accepts the shop's API key. `state` is `WORKS`, `NOT_SET_UP`, `KEY_REJECTED` or `NO_RESPONSE`.

        **Roles:** `ADMIN`.
      operationId: openingTestProvider
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderStatus"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Test the payment provider connection
      tags:
      - Opening
      x-roles:
      - ADMIN
  /api/orders:
    get:
      description: |-
        Returns the caller's orders, newest first.

        Staff and API keys can set `scope=all` to search all customers' orders. These results include `customerId`, and are sorted oldest first unless `newestFirst=true`. `q` matches order numbers (the last eight characters of the ID) and tracking numbers regardless of separators, even within longer text.

        To export all matching orders, combine `scope=all` with `Accept: text/csv`, or with the `.xlsx` media type for a workbook of orders and line items. Exports reject `newestFirst` and unknown parameters.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: orderList
      parameters:
      - description: The order status to filter by.
        in: query
        name: status
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - PENDING
          - BACKORDERED
          - NOTPAYED
          - PAYING
          - PREPARING
          - SHIPPING
          - DELIVERED
          - READY
          - COLLECTED
          - STOCK_OUT
          - TIMEOUT
          - CANCELLED
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      - description: "True for only the orders fully refunded after shipment or pick-up,\
          \ false to exclude them."
        in: query
        name: refunded
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: "The search text: an order number, an order, customer, product\
          \ or sale ID, a coupon code, a tracking number, or part of a wine's name."
        in: query
        name: q
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - description: "The earliest order date (inclusive), in the shop's time zone."
        in: query
        name: from
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - description: "The latest order date (inclusive), in the shop's time zone."
        in: query
        name: until
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - description: Whether to sort newest first; requires `scope=all`.
        in: query
        name: newestFirst
        required: false
        schema:
          type: boolean
          default: false
      - description: "For staff: all customers' orders. `q`, `refunded`, `from`, `until`,\
          \ `newestFirst` and files need it."
        in: query
        name: scope
        schema:
          type: string
          enum:
          - all
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfOrderView"
          description: The response is a file instead if `Accept` is application/vnd.openxmlformats-officedocument.spreadsheetml.sheet
            or text/csv.
        default:
          $ref: "#/components/responses/Problem"
      summary: List orders
      tags:
      - Order
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    post:
      description: |-
        Returns the new order and its `Location`. The order is `PENDING` while the saga processes it asynchronously. Send `Prefer: wait=5` to wait up to that many seconds for the outcome (maximum 30).

        **Items.** An order has 1 to 20 lines of 1 to 999 units each. `whenOutOfStock: "BACKORDER"` allows a backorder, which is limited to one line and requires a confirmed email address. A backorder's coupon is validated immediately, and redeemed when the order is filled if it is still valid.

        **Fulfilment.** `fulfilment` is `{type:"PICKUP",storeId}` or `{type:"DELIVERY",address,note}`. If it is omitted, staff decide. The country defaults to the shop's. `postalCode` is validated and normalised, and is required unless `GET /api/addresses/rules` says otherwise. `phone` must be valid when dialled from the destination or the shop's country.

        **Terms.** Here and at payment, `termsVersion` must be one of the `versions` from `GET /api/shop/terms`, and defaults to the current one. Sale orders and orders placed by staff get their version when payment starts or a payment method is selected.

        **Age.** If `GET /api/shop` returns `ageToConfirm`, ask the buyer to confirm that age, and send it as `confirmedAge` (18 to 25) here or with the payment session. The field is optional, and the order keeps the first value.

        - `BACKORDER_LIMIT_REACHED` (with `max` and `backordered`): the customer would exceed the backorder limit for the wine, 12 bottles or cases by default.
        - `UNPAID_LIMIT_REACHED` (with `unpaid` and `limit`): the customer would exceed the limit on unpaid bottles.
        - `ORDERING_PAUSED` (with `until`): several of the customer's orders ended unpaid.
        - `NETWORK_LIMIT_REACHED`: the customer's email address is unconfirmed, and such customers at this IP address have too many unpaid or lapsed orders. Confirming the address lifts this limit.
        - `FULFILMENT_NOT_POSSIBLE`: the shop does not offer the fulfilment method.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `EMAIL_NOT_CONFIRMED`; 409 `BACKORDER_LIMIT_REACHED`, `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `NETWORK_LIMIT_REACHED`, `ORDERING_PAUSED`, `REQUEST_IN_PROGRESS`, `SHOP_NOT_OPEN`, `SHOP_ON_HOLIDAY`, `UNPAID_LIMIT_REACHED`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: orderPlace
      parameters:
      - description: "The time to wait for the order's outcome, in seconds, such as\
          \ `wait=5`; at most 30."
        in: header
        name: Prefer
        required: false
        schema:
          type:
          - string
          - "null"
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            example:
              lines:
              - productId: 01a3f5c2-7b10-7c4e-9a31-5d2f8e6b1c07
                quantity: 2
              fulfilment:
                type: DELIVERY
                address:
                  recipient: Anna Kim
                  phone: 010-2345-6789
                  postalCode: "04524"
                  line1: "110 Sejong-daero, Jung-gu"
                  town: Seoul
                  country: KR
            schema:
              $ref: "#/components/schemas/NewOrder"
        required: true
      responses:
        "202":
          content:
            application/json:
              example:
                id: 01a3f5c4-02d8-7f19-b6c2-3e9a41d07f55
                status: NOTPAYED
                lines:
                - productId: 01a3f5c2-7b10-7c4e-9a31-5d2f8e6b1c07
                  name: Example Estate Merlot 2021
                  unitPrice: 39000
                  quantity: 2
                  amount: 78000
                  discount: 0
                subtotal: 78000
                discount: 0
                deliveryCost: 3000
                total: 81000
                fulfilment:
                  type: DELIVERY
                  address:
                    recipient: Anna Kim
                    phone: 010-2345-6789
                    postalCode: "04524"
                    line1: "110 Sejong-daero, Jung-gu"
                    town: Seoul
                    country: KR
                paymentDueAt: 2027-03-02T09:05:00Z
                placedAt: 2027-03-02T09:00:00Z
                updatedAt: 2027-03-02T09:00:00Z
              schema:
                $ref: "#/components/schemas/OrderView"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Place an order
      tags:
      - Order
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 EMAIL_NOT_CONFIRMED
      - 409 BACKORDER_LIMIT_REACHED
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NETWORK_LIMIT_REACHED
      - 409 ORDERING_PAUSED
      - 409 REQUEST_IN_PROGRESS
      - 409 SHOP_NOT_OPEN
      - 409 SHOP_ON_HOLIDAY
      - 409 UNPAID_LIMIT_REACHED
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/orders/changes:
    get:
      description: |-
        Returns the orders that changed since a cursor. Fails with `CURSOR_INVALIDATED` after a database restore. See `docs/how-to/integrations.md` for how to consume the feed.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 410 `CURSOR_INVALIDATED`.
      operationId: changedOrderChanges
      parameters:
      - description: The cursor from the previous response; omit or leave empty to
          start with all orders.
        in: query
        name: cursor
        required: false
        schema:
          type:
          - string
          - "null"
      - description: The maximum number of orders to return.
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 100
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangedOrders"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List order changes
      tags:
      - ChangedOrder
      x-problem-codes:
      - 410 CURSOR_INVALIDATED
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/orders/pending:
    get:
      description: |-
        Counts `PENDING` orders, including those whose saga has not started because their `OrderPlaced` event is still in the outbox or in Kafka.

        **Roles:** `ADMIN`.
      operationId: orderDiagnosticsPending
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PendingOrders"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Count pending orders
      tags:
      - OrderDiagnostics
      x-roles:
      - ADMIN
  /api/orders/saved-choices:
    get:
      description: |-
        Returns the choices of the caller's recent orders, to preselect in a new order.

        **Roles:** `CUSTOMER`.
      operationId: orderFindSavedChoices
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SavedChoices"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your saved choices
      tags:
      - Order
      x-roles:
      - CUSTOMER
  /api/orders/{id}:
    get:
      description: |-
        Customers can retrieve only their own orders. See `docs/reference/http-api.md` for the order statuses.

        - Until stock is reserved, lines have no names and their prices are 0. `name` and `nameKo` are snapshots of the wine's `title` and `titleKo` at reservation.
        - For a wine sold by the case, `packSize` is the number of bottles per case, and `quantity` and `unitPrice` refer to cases.
        - Cancelled and refunded items are removed from `lines` and `total`. If they were paid for, `bought` lists each wine's original `quantity` and `refunded` units. An ended order keeps its last `lines`.
        - A shipped or collected order keeps its status when all its items or its full amount are refunded, and gets `refunded: true`.
        - An order with a `hold` cannot be shipped or collected.
        - Only the order's customer sees `pickupCode`. Only staff see `entries` and `inDoubt` in `offlinePayment`.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: orderFind
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an order
      tags:
      - Order
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/orders/{id}/actions:
    get:
      description: |-
        Returns the last 200 changes made by staff and API keys, newest first.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: staffActionList_1
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/StaffAction"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List staff actions on an order
      tags:
      - StaffAction
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/orders/{id}/address:
    put:
      description: |-
        The order's customer or staff can update the address while the order is `BACKORDERED`, `NOTPAYED` or `PREPARING`, until it is packed. The price is unchanged. For a paid order, the customer is notified by email.

        - `FULFILMENT_NOT_POSSIBLE`: the order is for pick-up.
        - `FULFILMENT_MISSING`: the customer has not chosen a fulfilment method. Staff can add an address once the order is paid.
        - `COUNTRY_FIXED`: a customer cannot change a paid order's country or VAT treatment.
        - `DELIVERY_ZONE_FIXED`: a customer cannot move a paid order or its box to a more expensive zone, and an unpaid order can change zones only through `PUT /api/orders/{id}/fulfilment`.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_FIXED`, `COUNTRY_NOT_SERVED`, `DELIVERY_ZONE_FIXED`, `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_PACKED`, `WRONG_STATUS`.
      operationId: fulfilmentChangeAddress
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddressChange"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update an order's delivery address
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ORDER_NOT_FOUND
      - 409 COUNTRY_FIXED
      - 409 COUNTRY_NOT_SERVED
      - 409 DELIVERY_ZONE_FIXED
      - 409 FULFILMENT_MISSING
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 ORDER_PACKED
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/billing-address:
    put:
      description: |-
        By default, invoices use the delivery address, or otherwise the customer's name. An issued invoice is corrected with a credit note and a new invoice. Customers can do this twice within 30 days of the first invoice, and `SUPPORT` at any time. Resending the same address has no effect. Fails with `BILLING_ADDRESS_FIXED` if the order gets no invoice or its invoice is fully credited.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `BILLING_ADDRESS_FIXED`.
      operationId: orderInvoicePutBillingAddress
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BillingAddress"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderInvoices"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Set an order's billing address
      tags:
      - OrderInvoice
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      - 409 BILLING_ADDRESS_FIXED
      x-roles:
      - CUSTOMER
      - SUPPORT
      - ADMIN
  /api/orders/{id}/box:
    get:
      description: |-
        Returns the other orders in the box. Available to the order's customer and to staff. A box is `full` at ten orders, including ended ones, and then accepts no more.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: fulfilmentFind
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Box"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an order's box
      tags:
      - Fulfilment
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    put:
      description: |-
        Combines the caller's unpaid order with their paid order `orderId` for shipping. The unpaid order takes the paid order's address, and both get that order's ID as `boxId`. Delivery is priced per box: the added order pays only the increase, and if its payment qualifies the box for free delivery, the earlier delivery charge is refunded. `PUT /api/orders/{id}/fulfilment` removes the order from the box.

        Address changes, packing, shipment and delivery then apply to the whole box. The customer cannot cancel the original order while an added order is paid.

        - `BOX_CLOSED`: the paid order is not awaiting shipment, was not priced for its current zone, or is packed, on hold or itself an added order.
        - `COUNTRY_NOT_SERVED`: the shop no longer delivers to the address.
        - `FULFILMENT_NOT_POSSIBLE`: the remaining total would be too small to charge.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `BOX_CLOSED`, `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `WRONG_STATUS`.
      operationId: fulfilmentAdd
      parameters:
      - description: The unpaid order's ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BoxChoice"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Add an order to a box
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ORDER_NOT_FOUND
      - 409 BOX_CLOSED
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
  /api/orders/{id}/cancellation:
    post:
      description: |-
        Cancels the order, refunds any payment and returns the order, even if it was already cancelled. Available to the order's customer and `SUPPORT`. If a customer cancels an added order and the rest of its box loses free delivery, that cost is withheld as `keptForBox`. A staff `message` is emailed to the customer and stored as `cancellationMessage`. A staff `reason` is stored as the internal `cancellationNote`.

        **Partial cancellation.** Send `lines` to cancel only some items; `Idempotency-Key` applies only in this case. An unpaid order's total is reduced. A paid order is refunded the items' price less their share of the discount, and `reason` and `message` are stored on the refund. If staff cancel items, the order keeps its coupon and free delivery. If the customer does, it loses each benefit whose minimum it no longer meets.

        Fails with `NOT_CANCELLABLE` if:

        - The order has been shipped or collected, or has ended for another reason.
        - A payment is still in progress after 4 s.
        - The caller is the customer and the order is packed.
        - The remaining items would cost too little to charge, or more than was paid.
        - The customer would keep fewer than `minimumBottles`.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `NOT_CANCELLABLE`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: cancellationCancel
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            example:
              lines:
              - productId: 01a3f5c2-7b10-7c4e-9a31-5d2f8e6b1c07
                quantity: 1
            schema:
              $ref: "#/components/schemas/Cancellation"
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Cancel an order
      tags:
      - Cancellation
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ORDER_NOT_FOUND
      - 409 NOT_CANCELLABLE
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/checkout:
    get:
      description: |-
        Returns the payment methods and the saved choices for an order that awaits payment. A WebSocket client gets the same as `checkout` in the order's `NOTPAYED` frame.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: orderFindCheckout
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderCheckout"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an order's checkout
      tags:
      - Order
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/orders/{id}/clearance:
    post:
      description: |-
        Releases a `REVIEW` or `BLOCKED_MAILBOX` hold; other holds remain. The request is idempotent. The order is checked again only if its address or phone number changes. Staff cannot approve their own orders.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`.
      operationId: reviewClear
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Approve an order held for review
      tags:
      - Review
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/orders/{id}/collection:
    post:
      description: |-
        Sets the order to `COLLECTED` and records the staff member who handed it over. After 5 incorrect codes, returns 429 for 10 minutes. For a customer who has no code, send `withoutCode: true` instead, which the order records.

        For an order payable at pick-up, include `payment`; the order need not be `READY`. An incorrect code or amount records nothing. Hand over the bottles only after a 200 response. After a 503, the payment may have been recorded, so retry the request. `STOCK_LOST` means that the order ended after its payment was recorded.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `AMOUNT_DIFFERS`, `CONTENTS_CHANGED`, `FULFILMENT_NOT_POSSIBLE`, `NO_OFFLINE_PAYMENT`, `ORDER_ON_HOLD`, `REPLACEMENT_NOT_PAID_FOR`, `SHIPPING_STOPPED`, `STOCK_LOST`, `TOO_MANY_ENTRIES`, `WRONG_STATUS`; 422 `WRONG_CODE`.
      operationId: fulfilmentCollect
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/HandOver"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Mark an order as collected
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 AMOUNT_DIFFERS
      - 409 CONTENTS_CHANGED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NO_OFFLINE_PAYMENT
      - 409 ORDER_ON_HOLD
      - 409 REPLACEMENT_NOT_PAID_FOR
      - 409 SHIPPING_STOPPED
      - 409 STOCK_LOST
      - 409 TOO_MANY_ENTRIES
      - 409 WRONG_STATUS
      - 422 WRONG_CODE
      x-roles:
      - CELLAR
      - ADMIN
  /api/orders/{id}/deadline:
    put:
      description: |-
        Extends `paymentDueAt` on a `NOTPAYED` order, or `pickup.collectBy` on a `READY` order, even if other customers are waiting for the wine. A deadline can only move later, to at most 90 days ahead. For an unpaid order, fails with `CUSTOMER_NOT_CONFIRMED` if the customer's email address is unconfirmed, or 503 if user-service cannot check it.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `CUSTOMER_NOT_CONFIRMED`, `EXTENSION_LIMIT_REACHED`, `OTHERS_WAITING`, `WRONG_STATUS`.
      operationId: paymentExtensionMoveDeadline
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewDeadline"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Extend an order's deadline
      tags:
      - PaymentExtension
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 CUSTOMER_NOT_CONFIRMED
      - 409 EXTENSION_LIMIT_REACHED
      - 409 OTHERS_WAITING
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/delivery:
    delete:
      description: |-
        Reverts an order that was marked as delivered by mistake to `SHIPPING`.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: fulfilmentWithdrawDelivery
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Mark an order as not delivered
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
    post:
      description: |-
        Moves the order from `SHIPPING` to `DELIVERED` and starts its return period.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: fulfilmentDeliver
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Mark an order as delivered
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
  /api/orders/{id}/delivery-method:
    put:
      description: |-
        Switches a `PREPARING` or `READY` order to pick-up, to another store or to delivery, and emails the customer. Switching to pick-up refunds the delivery cost. Switching to delivery is free. A `READY` order returns to `PREPARING`.

        Returns `FULFILMENT_NOT_POSSIBLE` if the method is not offered, the order shares a box, or an order with payment at pick-up is switched to delivery.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_ON_HOLD`, `ORDER_PACKED`, `WRONG_STATUS`.
      operationId: fulfilmentSwitchMethod
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewFulfilment"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Change a paid order's delivery method
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 ORDER_ON_HOLD
      - 409 ORDER_PACKED
      - 409 WRONG_STATUS
      x-roles:
      - SUPPORT
      - ADMIN
  /api/orders/{id}/fulfilment:
    put:
      description: |-
        Selects pick-up or delivery, and returns the order with its new delivery cost. Only the order's customer can do this, and only before payment starts. An order that was added to a box is removed from it.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `WRONG_STATUS`.
      operationId: fulfilmentChoose
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewFulfilment"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Set an order's fulfilment method
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ORDER_NOT_FOUND
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
  /api/orders/{id}/invoices:
    get:
      description: |-
        Returns the invoices, credit notes and billing address. Available to the order's customer and to the `SUPPORT` and `ACCOUNTING` roles. Documents are issued asynchronously, a few seconds after a payment or refund (longer during a release); `pending` is true until then.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: orderInvoiceFind
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderInvoices"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List an order's invoices
      tags:
      - OrderInvoice
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/orders/{id}/money-entries:
    post:
      description: |-
        Records an offline payment or repayment. The order is paid once its entries cover the total; any excess, or a payment for an ended order, is a surplus. The client-generated `id` makes the request idempotent. Returns the order, waiting up to 5 s while it is `PAYING`. From 50 entries on, an order accepts only an entry that pays it.

        Fails with `AMOUNT_DIFFERS` and the `expected` amount if a payment differs from `missing` without `acceptDifference`, or if a repayment exceeds `surplus`. A repayment fails with `ORDER_ON_HOLD` while a bank statement's reversal holds the order. Void the reversed entry, or confirm that the money is still there with `DELETE /api/orders/{id}/reversal-hold`.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `AMOUNT_DIFFERS`, `FULFILMENT_NOT_POSSIBLE`, `NO_OFFLINE_PAYMENT`, `ORDER_ON_HOLD`, `TOO_MANY_ENTRIES`, `WRONG_STATUS`.
      operationId: moneyEntryRecord
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewMoneyEntry"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a payment entry
      tags:
      - MoneyEntry
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 AMOUNT_DIFFERS
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NO_OFFLINE_PAYMENT
      - 409 ORDER_ON_HOLD
      - 409 TOO_MANY_ENTRIES
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/money-entries/{entryId}:
    delete:
      description: |-
        Reverses a mistaken entry. If this leaves a paid order underpaid, it reverts to `NOTPAYED` with a new `paymentDueAt`. An order that has been shipped or collected, shares a box or has a refund keeps its status and gets an `UNPAID` hold instead.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `MONEY_ENTRY_NOT_FOUND`, `ORDER_NOT_FOUND`; 409 `FULFILMENT_NOT_POSSIBLE`, `WRONG_STATUS`.
      operationId: moneyEntryWithdraw
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The payment entry ID.
        in: path
        name: entryId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Void a payment entry
      tags:
      - MoneyEntry
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 404 MONEY_ENTRY_NOT_FOUND
      - 404 ORDER_NOT_FOUND
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/notes:
    get:
      description: |-
        Returns the last 200 notes, newest first.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: staffActionList
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/OrderNote"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List staff notes on an order
      tags:
      - StaffAction
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    post:
      description: |-
        Only staff can read it. It is erased with the order's other personal data.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: staffActionAdd
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewOrderNote"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderNote"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Add a staff note to an order
      tags:
      - StaffAction
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/packing:
    delete:
      description: |-
        Clears `packedAt` and unlocks the address.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: fulfilmentUnpack
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Mark an order as unpacked
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
    post:
      description: |-
        Sets `packedAt` and locks the address, so the address in the response is safe to print on the label. Also acknowledges changed contents, including for pick-up orders.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_ON_HOLD`, `WRONG_STATUS`.
      operationId: fulfilmentPack
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Mark an order as packed
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 FULFILMENT_MISSING
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 ORDER_ON_HOLD
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
  /api/orders/{id}/payment:
    get:
      description: |-
        Returns an empty object if no payment was attempted.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: paymentFind
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentDetails"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an order's payment
      tags:
      - Payment
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    post:
      description: |-
        Only the order's customer can pay. Returns 200 with a `PREPARING` order, or 202 with a `PAYING` order if committing stock and capturing the payment take longer than 5 s. The customer can retry after a 402 or 503. Errors about the order include `orderStatus`.

        - `PAYMENT_DECLINED`: includes `noMoneyMoved: true` if the provider confirmed that nothing was charged.
        - `PAYMENT_ACTION_REQUIRED`: the customer must first confirm the payment at `url`.
        - `TOTAL_INCREASED`: the total exceeds `expectedTotal`. Nothing is changed.
        - `FULFILMENT_MISSING`: the shop offers only delivery, and the order has no address.
        - `PAYMENTS_NOT_SET_UP`: no payment provider is configured.
        - `SERVICE_UNAVAILABLE`: includes `behindOtherPayments: true` if the request queued behind other payments for 5 s, or another order in its box is `PAYING`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 402 `PAYMENT_ACTION_REQUIRED`, `PAYMENT_DECLINED`; 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `NOT_PAYABLE`, `PAYMENTS_NOT_SET_UP`, `PAYMENT_METHOD_NOT_OFFERED`, `TOTAL_INCREASED`; 410 `PAYMENT_WINDOW_CLOSED`; 503 `PAYMENT_UNAVAILABLE`, `SELLING_STOPPED`.
      operationId: paymentPay
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            example:
              method: CARD
              token: tok_ok
              expectedTotal: 81000
            schema:
              $ref: "#/components/schemas/NewPayment"
        required: true
      responses:
        "200":
          content:
            application/json:
              example:
                id: 01a3f5c4-02d8-7f19-b6c2-3e9a41d07f55
                status: PREPARING
                lines:
                - productId: 01a3f5c2-7b10-7c4e-9a31-5d2f8e6b1c07
                  name: Example Estate Merlot 2021
                  unitPrice: 39000
                  quantity: 2
                  amount: 78000
                  discount: 0
                subtotal: 78000
                discount: 0
                deliveryCost: 3000
                total: 81000
                fulfilment:
                  type: DELIVERY
                  address:
                    recipient: Anna Kim
                    phone: 010-2345-6789
                    postalCode: "04524"
                    line1: "110 Sejong-daero, Jung-gu"
                    town: Seoul
                    country: KR
                placedAt: 2027-03-02T09:00:00Z
                updatedAt: 2027-03-02T09:02:00Z
              schema:
                $ref: "#/components/schemas/OrderView"
          description: PREPARING
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: Still PAYING
        default:
          $ref: "#/components/responses/Problem"
      summary: Pay an order
      tags:
      - Payment
      x-problem-codes:
      - 402 PAYMENT_ACTION_REQUIRED
      - 402 PAYMENT_DECLINED
      - 403 CONFLICT_OF_INTEREST
      - 404 ORDER_NOT_FOUND
      - 409 FULFILMENT_MISSING
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NOT_PAYABLE
      - 409 PAYMENTS_NOT_SET_UP
      - 409 PAYMENT_METHOD_NOT_OFFERED
      - 409 TOTAL_INCREASED
      - 410 PAYMENT_WINDOW_CLOSED
      - 503 PAYMENT_UNAVAILABLE
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/orders/{id}/payment-extensions:
    post:
      description: |-
        Extends `paymentDueAt` on the caller's order by one payment window, even if the new deadline falls at night. Allowed ten times per order, and requires a confirmed email address. Fails with `OTHERS_WAITING` if the wine has backorders or the order belongs to a sale. Returns 503 if product-service does not respond within 5 s; the deadline is then extended when it does.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `EMAIL_NOT_CONFIRMED`; 404 `ORDER_NOT_FOUND`; 409 `EXTENSION_LIMIT_REACHED`, `OTHERS_WAITING`, `WRONG_STATUS`.
      operationId: paymentExtensionExtend
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Request a payment extension
      tags:
      - PaymentExtension
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 EMAIL_NOT_CONFIRMED
      - 404 ORDER_NOT_FOUND
      - 409 EXTENSION_LIMIT_REACHED
      - 409 OTHERS_WAITING
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
  /api/orders/{id}/payment-method:
    put:
      description: |-
        The order's customer or `SUPPORT` selects `AT_PICKUP` or `TRANSFER`, and the order stays `NOTPAYED`. With `AT_PICKUP`, the customer gets a `pickupCode` and the order cannot be shipped. Group restrictions and limits do not apply to `SUPPORT`. After five selections, fails with `PAYMENT_METHOD_NOT_OFFERED`.

        Only the first selection moves `paymentDueAt`, and later extension requests are rejected. Returns 503 until the stock reservation has been extended. The first selection requires a confirmed email address; otherwise the customer gets `EMAIL_NOT_CONFIRMED` and `SUPPORT` gets `CUSTOMER_NOT_CONFIRMED`.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `EMAIL_NOT_CONFIRMED`; 404 `ORDER_NOT_FOUND`; 409 `BACKORDER_LIMIT_REACHED`, `COUNTRY_NOT_SERVED`, `CUSTOMER_NOT_CONFIRMED`, `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `NOT_PAYABLE`, `ORDERING_PAUSED`, `PAYMENT_METHOD_NOT_OFFERED`, `SHOP_ON_HOLIDAY`, `TOTAL_INCREASED`, `UNPAID_LIMIT_REACHED`; 410 `PAYMENT_WINDOW_CLOSED`; 503 `PAYMENT_UNAVAILABLE`, `SELLING_STOPPED`.
      operationId: offlinePaymentChoose
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentMethodChoice"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Select an offline payment method
      tags:
      - OfflinePayment
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 EMAIL_NOT_CONFIRMED
      - 404 ORDER_NOT_FOUND
      - 409 BACKORDER_LIMIT_REACHED
      - 409 COUNTRY_NOT_SERVED
      - 409 CUSTOMER_NOT_CONFIRMED
      - 409 FULFILMENT_MISSING
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NOT_PAYABLE
      - 409 ORDERING_PAUSED
      - 409 PAYMENT_METHOD_NOT_OFFERED
      - 409 SHOP_ON_HOLIDAY
      - 409 TOTAL_INCREASED
      - 409 UNPAID_LIMIT_REACHED
      - 410 PAYMENT_WINDOW_CLOSED
      - 503 PAYMENT_UNAVAILABLE
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/payment-methods:
    get:
      description: |-
        Returns the methods that the shop and the order's sale offer to the customer, with their payment windows. Using any other method fails with `PAYMENT_METHOD_NOT_OFFERED` and the allowed `methods`.

        If bank transfer is offered or selected, the response includes the `account` and the `reference` to quote: an ISO 11649 creditor reference, or the order number for payments in won. While the order awaits a euro transfer to an IBAN, `qrCode` is an EPC QR code for the outstanding balance. Fetch it again whenever the order changes.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: orderPaymentMethodsList
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderPaymentMethods"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List an order's payment methods
      tags:
      - OrderPaymentMethods
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/orders/{id}/payment-sessions:
    post:
      description: |-
        Starts a payment with the provider. Only the order's customer can pay. `fulfilment` is validated and saved as in `PUT /api/orders/{id}/fulfilment` before the amount is fixed, and stays saved after `PAYMENT_UNAVAILABLE`.

        Redirect the browser to `url`. If the provider uses a checkout script, `url` is `/pay/{id}` and `parameters` configures the script. The browser returns to `/orders/{id}?paymentKey=…&amount=…`; send `paymentKey` as `token` to `POST /api/orders/{id}/payment`. The order total is charged, regardless of the amount in the return URL.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_NOT_SERVED`, `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `NOT_PAYABLE`, `PAYMENTS_NOT_SET_UP`, `PAYMENT_METHOD_NOT_OFFERED`, `TOTAL_INCREASED`; 410 `PAYMENT_WINDOW_CLOSED`; 503 `PAYMENT_UNAVAILABLE`, `SELLING_STOPPED`.
      operationId: paymentStart
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Start"
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentSession"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a payment session
      tags:
      - Payment
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ORDER_NOT_FOUND
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_MISSING
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NOT_PAYABLE
      - 409 PAYMENTS_NOT_SET_UP
      - 409 PAYMENT_METHOD_NOT_OFFERED
      - 409 TOTAL_INCREASED
      - 410 PAYMENT_WINDOW_CLOSED
      - 503 PAYMENT_UNAVAILABLE
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/orders/{id}/quotes:
    post:
      description: |-
        Calculates the effect of removing items without changing the order. The order's customer gets the amounts for a cancellation or return, and staff get those for a refund.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: quoteQuote
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewQuote"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/QuoteView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a cancellation or refund
      tags:
      - Quote
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/readiness:
    delete:
      description: |-
        Reverts the order to `PREPARING`, invalidates its pick-up code, and notifies the customer by email.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: fulfilmentWithdrawReadiness
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Mark an order as not ready
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
    post:
      description: |-
        Sets the order to `READY` and issues a pick-up code to the customer. See `POST /api/orders/{id}/shipment` for the error codes.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `CONTENTS_CHANGED`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_ON_HOLD`, `REPLACEMENT_NOT_PAID_FOR`, `SHIPPING_STOPPED`, `WRONG_STATUS`.
      operationId: fulfilmentReady
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Place"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Mark an order as ready for pick-up
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 CONTENTS_CHANGED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 ORDER_ON_HOLD
      - 409 REPLACEMENT_NOT_PAID_FOR
      - 409 SHIPPING_STOPPED
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
  /api/orders/{id}/refunds:
    get:
      description: |-
        Returns the refunds issued while the order was active. Available to the order's customer and to staff.

        `status` is `PENDING` until the customer is repaid, and reverts to `PENDING` if the refund fails later. `state` gives the detail; see `docs/operations/payments.md`. Refunds of offline payments are `DUE` until staff settle them, or `SET_OFF` if offset against an unpaid balance.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: refundList
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: Whether to include the refund of the remaining balance when the
          order ended.
        in: query
        name: all
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/RefundView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List an order's refunds
      tags:
      - Refund
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    post:
      description: |-
        Refunds items or an amount. The new refund is `PENDING` or `REFUNDED`. Fails with `NOT_REFUNDABLE` if the order is unpaid or its payment is disputed.

        Without `amount`, the refund is the cost of `lines`, plus delivery if they are the last items in their box. Without `lines`, it reduces the price of the wine `forProductId`, of delivery (`forDelivery: true`), or otherwise of the whole order. That reduction stays with the items kept, so it lowers a later refund only if they cost less than the reduction.

        Items in open returns are refunded first, which settles those returns, unless `separateFromWithdrawals` is true. `withdrawalReason` applies to all lines. By default, returned items keep the customer's reason and others count as the shop's fault. An `amount` that covers the lines in full also counts as the shop's fault.

        Refunding the last items of an unfulfilled order ends it with a full refund. With `CHANGED_MIND`, the delivery cost for the rest of its box is withheld as `keptForBox`.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `NOT_REFUNDABLE`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`, `REFUND_TOO_LARGE`.
      operationId: refundRefund
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            example:
              lines:
              - productId: 01a3f5c2-7b10-7c4e-9a31-5d2f8e6b1c07
                quantity: 1
              reason: Corked
              message: We are sorry about this bottle.
              restock: false
            schema:
              $ref: "#/components/schemas/NewRefund"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RefundView"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a refund
      tags:
      - Refund
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 NOT_REFUNDABLE
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      - 422 REFUND_TOO_LARGE
      x-roles:
      - SUPPORT
      - ADMIN
  /api/orders/{id}/reinstatement:
    post:
      description: |-
        After a late payment, creates a new order with the expired order's wines, prices and payments, using only uncommitted stock. Waits up to 5 s; check the new order's `status`, because the saga can reject it. `offlinePayment.reinstatedAs` and `reinstates` link the two orders. The request is idempotent, and a rejected request records nothing.

        - `NO_STOCK_TO_REINSTATE`: a wine is out of stock or off sale.
        - `NOT_REINSTATABLE`: the order did not expire in the last 30 days, is on hold or is underpaid; the stock lookup failed; or the customer's account is deleted or blocked.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `NOT_REINSTATABLE`, `NO_STOCK_TO_REINSTATE`; 503 `SELLING_STOPPED`.
      operationId: reinstatementReinstate
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Reinstatement"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Reinstate an expired order
      tags:
      - Reinstatement
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 NOT_REINSTATABLE
      - 409 NO_STOCK_TO_REINSTATE
      - 503 SELLING_STOPPED
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/replacements:
    get:
      description: |-
        Returns the orders that reference this order in `replaces`.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: replacementList
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List an order's replacements
      tags:
      - Replacement
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    post:
      description: |-
        Creates a free order to the same destination, linked by `replaces`. Its stock is reserved asynchronously.

        - `NOT_REPLACEABLE`: the order has not been shipped or collected or is on hold, or the items are refunded, being returned or being replaced.
        - `NO_STOCK_TO_REPLACE`: stock of `productId` is insufficient. `available` counts the units not committed to orders, backorders or sales.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `NOT_REPLACEABLE`, `NO_STOCK_TO_REPLACE`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: replacementPlace
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewReplacement"
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a replacement
      tags:
      - Replacement
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 NOT_REPLACEABLE
      - 409 NO_STOCK_TO_REPLACE
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/orders/{id}/reversal-hold:
    delete:
      description: |-
        Confirms that the order's money is still in the account, although a bank statement has a reversal that matches it. Clears each entry's `reversedOn`, and ends the `DISPUTE` hold unless the payment provider has an open dispute. If the money is gone, void the entry instead.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `NO_OFFLINE_PAYMENT`.
      operationId: moneyEntryReleaseReversalHold
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Release a reversal hold
      tags:
      - MoneyEntry
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 NO_OFFLINE_PAYMENT
      x-roles:
      - SUPPORT
      - ADMIN
  /api/orders/{id}/shipment:
    delete:
      description: |-
        Reverts an order that was marked as shipped by mistake to `PREPARING`. Allowed until the order is delivered or refunded.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `FULFILMENT_NOT_POSSIBLE`, `WRONG_STATUS`.
      operationId: fulfilmentWithdraw
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Cancel a shipment
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
    post:
      description: |-
        Records one parcel per tracking number. A field containing several numbers of at least nine characters is split. Until the order is delivered or refunded, resend the full list to correct the shipment or add parcels; the customer gets a new email. Shipping a box removes its unpaid orders and restores their own delivery costs.

        - `ADDRESS_CHANGED`: the address changed after payment, and the order is not packed.
        - `CONTENTS_CHANGED`: items were cancelled or refunded after payment, and the order has not been packed since.
        - `BOX_NOT_PACKED`: the box is not packed, or one of its orders is `PAYING`.
        - `REPLACEMENT_NOT_PAID_FOR`: the items being replaced have since been refunded, or their payment is disputed.
        - `TRACKING_NUMBER_IN_USE` (only with `rejectUsedNumbers: true`): order `orderId`, for another customer or address, used one of the numbers in the last 90 days.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `ADDRESS_CHANGED`, `BOX_NOT_PACKED`, `CONTENTS_CHANGED`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_ON_HOLD`, `REPLACEMENT_NOT_PAID_FOR`, `SHIPPING_STOPPED`, `TRACKING_NUMBER_IN_USE`, `WRONG_STATUS`.
      operationId: fulfilmentShip
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            example:
              carrier: CJ Logistics
              trackingNumber: "612345678901"
            schema:
              $ref: "#/components/schemas/NewShipment"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Create or update a shipment
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 ADDRESS_CHANGED
      - 409 BOX_NOT_PACKED
      - 409 CONTENTS_CHANGED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 ORDER_ON_HOLD
      - 409 REPLACEMENT_NOT_PAID_FOR
      - 409 SHIPPING_STOPPED
      - 409 TRACKING_NUMBER_IN_USE
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
  /api/orders/{id}/timeline:
    get:
      description: |-
        Customers can access only their own orders. Each entry has a `code` and a `data` snapshot, such as `{"amount": 55000}` for `PAYMENT_CAPTURED`. Amounts are in minor units; retrieve the order for the amount currently due. `detail` is a localised description of the entry.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: timelineFind
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The language of `detail`, if the shop offers it; falls back\
          \ to the user's language or `Accept-Language`."
        in: query
        name: language
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/TimelineEntry"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an order's timeline
      tags:
      - Timeline
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/orders/{id}/trace:
    get:
      description: |-
        Returns the distributed trace of the request that placed the order. The response is empty if no trace was sampled for this ID.

        **Roles:** `ADMIN`.
      operationId: orderDiagnosticsTrace
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderTrace"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an order's trace
      tags:
      - OrderDiagnostics
      x-roles:
      - ADMIN
  /api/orders/{id}/withdrawals:
    get:
      description: |-
        Available to the order's customer and to staff. `until` is the deadline for new returns. A period that would end on a weekend or public holiday runs to the end of the next working day.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: withdrawalListForOrder
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Withdrawals"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List an order's returns
      tags:
      - Withdrawal
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    post:
      description: |-
        Lets the order's customer return shipped or collected wine. `reason` defaults to `CHANGED_MIND`; `DAMAGED`, `FAULTY` and `WRONG_WINE` count as the shop's fault. No deadline applies until delivery is recorded. A confirmation email states the date and time of the withdrawal.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `NOT_FOUND`; 409 `NOT_WITHDRAWABLE`.
      operationId: withdrawalRequest
      parameters:
      - description: The order ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Bottles"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Withdrawal"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Request a return
      tags:
      - Withdrawal
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 NOT_FOUND
      - 409 NOT_WITHDRAWABLE
      x-roles:
      - CUSTOMER
  /api/payments/differences:
    get:
      description: |-
        Returns the payments that differ from the provider's ledger, until they are resolved. `id` is the order ID.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: paymentDifferenceList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfListed"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List payment discrepancies
      tags:
      - PaymentDifference
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/payments/disputes:
    get:
      description: |-
        Returns open payment disputes, earliest deadline first, or all disputes for one order.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: disputeList
      parameters:
      - description: "The order ID to filter by, which also includes resolved disputes."
        in: query
        name: orderId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfOfOrder"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List disputes
      tags:
      - Dispute
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/payments/disputes/{orderId}/decision:
    post:
      description: |-
        Records the bank's decision as `LOST` or `CLOSED`, for providers that do not report it.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 409 `NOT_DISPUTED`.
      operationId: disputeDecide
      parameters:
      - description: The disputed order's ID.
        in: path
        name: orderId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Decision"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Record a dispute's outcome
      tags:
      - Dispute
      x-problem-codes:
      - 403 OWN_ORDER
      - 409 NOT_DISPUTED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/payments/duplicate-payments:
    get:
      description: |-
        Returns online charges for orders that were paid at pick-up or by bank transfer. These are refunded automatically; if `state` is `FAILED`, staff must refund the charge at the provider.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: duplicatePaymentList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfDuplicatePaymentView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List duplicate payments
      tags:
      - DuplicatePayment
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/payments/notifications:
    post:
      description: |-
        Authenticated by signature instead of an access token. A webhook with an invalid signature has no effect. The provider retries after a 503.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `BAD_SIGNATURE`; 503 `PAYMENT_UNAVAILABLE`.
      operationId: paymentNotificationReceive
      requestBody:
        content:
          application/json:
            schema:
              type: string
              format: binary
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Receive a payment provider webhook
      tags:
      - PaymentNotification
      x-problem-codes:
      - 401 BAD_SIGNATURE
      - 503 PAYMENT_UNAVAILABLE
  /api/payments/refunds:
    get:
      description: |-
        Returns the refunds that customers have not yet received, oldest first.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: openRefundList
      parameters:
      - description: The refund state to filter by.
        in: query
        name: state
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - REQUESTED
          - ACCEPTED
          - HELD
          - FAILED
          - DUE
          - REFUNDED
          - SETTLED
          - SET_OFF
          - CHARGED_BACK
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfRefund"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List pending refunds
      tags:
      - OpenRefund
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/payments/refunds/{id}/retry:
    post:
      description: |-
        Resubmits the refund to the payment provider, and returns the refund.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `REFUND_NOT_FOUND`; 409 `REFUND_NOT_FAILED`.
      operationId: openRefundRetry
      parameters:
      - description: The refund ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Refund"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retry a failed refund
      tags:
      - OpenRefund
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 REFUND_NOT_FOUND
      - 409 REFUND_NOT_FAILED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/payments/refunds/{id}/settlement:
    post:
      description: |-
        Records that staff paid a `FAILED` or `DUE` refund by another method. The customer is notified, and can see the `settlement` text.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `REFUND_NOT_FOUND`; 409 `REFUND_NOT_FAILED`.
      operationId: openRefundSettle
      parameters:
      - description: The refund ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Settlement"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Refund"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Settle a refund manually
      tags:
      - OpenRefund
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 REFUND_NOT_FOUND
      - 409 REFUND_NOT_FAILED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/payments/statement:
    get:
      description: |-
        Returns a workbook covering up to a year. It lists each payment, refund, manual refund and chargeback by transaction date, with net, VAT, gross, delivery country and payment method. It also includes totals, line items and offline payment entries. A change to a paid order's country or VAT rate appears as a reversal and a rebooking on the day of the change.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: statementFind
      parameters:
      - description: "The first day of the period, in the shop's time zone."
        in: query
        name: from
        required: true
        schema:
          type: string
          format: date
      - description: "The last day of the period, in the shop's time zone."
        in: query
        name: until
        required: true
        schema:
          type: string
          format: date
      responses:
        "200":
          content:
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Export the payment statement
      tags:
      - Statement
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/pickups:
    get:
      description: |-
        Returns matching orders that are `READY` or payable at pick-up. Rate limited to 60 codes in 10 minutes (429).

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: fulfilmentFindByPickupCode
      parameters:
      - description: The pick-up code presented by the customer.
        in: query
        name: code
        required: true
        schema:
          type: string
          maxLength: 20
          minLength: 0
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/OrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Find orders by pick-up code
      tags:
      - Fulfilment
      x-roles:
      - CELLAR
      - ADMIN
  /api/price-changes:
    get:
      description: |-
        Returns changes applied in the last 365 days, newest first. Previews are excluded.

        **Roles:** `ADMIN`.
      operationId: priceChangeList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfPriceChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List bulk price changes
      tags:
      - PriceChange
      x-roles:
      - ADMIN
    post:
      description: |-
        Calculates new prices for up to 6,000 products in any status, without applying them. The preview is kept for 7 days.

        - The `rule` has either `percent` or `amount`, which is negative to lower prices. Amounts are in minor units.
        - A case changes by `amount` for each of its bottles, unless `perBottle` is false.
        - Each new price is rounded to the nearest multiple of `roundTo`, plus `ending`: 100 and 90 give prices such as 24.90. By default they are 1 and 0. Rounding never moves a price against the rule's direction.

        `changed` counts the prices that would change, and `skipped` the skipped products.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: priceChangePreview
      parameters:
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewPriceChange"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PriceChange"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a bulk price change
      tags:
      - PriceChange
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/price-changes/{id}:
    get:
      description: |-
        Of the `changed` prices, `undone` counts those restored by an undo and `kept` those that could not be restored.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRICE_CHANGE_NOT_FOUND`.
      operationId: priceChangeFind
      parameters:
      - description: The price change ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PriceChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a bulk price change
      tags:
      - PriceChange
      x-problem-codes:
      - 404 PRICE_CHANGE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/price-changes/{id}/application:
    post:
      description: |-
        Atomically reprices every product whose price and size still match the preview. A retry has no effect, even after an undo.

        As with `PATCH /api/products/{id}`, orders and open sales keep their prices, and `priceBefore` shows a price cut.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRICE_CHANGE_NOT_FOUND`.
      operationId: priceChangeApply
      parameters:
      - description: The price change ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PriceChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Apply a bulk price change
      tags:
      - PriceChange
      x-problem-codes:
      - 404 PRICE_CHANGE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/price-changes/{id}/lines:
    get:
      description: |-
        Kept and skipped products come first, followed by the largest percentage changes. `currentPrice` and `status` are absent if the wine was deleted. `inSale` is true if the product is in a scheduled or open sale. The `outcome` is one of these:

        - `PLANNED`, `APPLIED` and `UNDONE`: the line has the same status as the price change.
        - `UNCHANGED`: the change is lost in rounding.
        - `TOO_LOW` and `TOO_HIGH`: the price would be zero or less, or above the maximum.
        - `CHANGED_MEANWHILE`: skipped, because the product was repriced, resized or deleted after the preview.
        - `KEPT`: the same happened after the change, so the undo skipped it.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRICE_CHANGE_NOT_FOUND`.
      operationId: priceChangeListLines
      parameters:
      - description: The price change ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfPriceChangeLine"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a price change's lines
      tags:
      - PriceChange
      x-problem-codes:
      - 404 PRICE_CHANGE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/price-changes/{id}/reversal:
    post:
      description: |-
        Restores the previous price of every product whose price and size are unchanged since. The rest are `KEPT`, and a retry attempts only those. Undone prices still count towards `priceBefore`, because customers could buy at them.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRICE_CHANGE_NOT_FOUND`; 409 `PRICE_CHANGE_NOT_APPLIED`.
      operationId: priceChangeUndo
      parameters:
      - description: The price change ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PriceChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Undo a bulk price change
      tags:
      - PriceChange
      x-problem-codes:
      - 404 PRICE_CHANGE_NOT_FOUND
      - 409 PRICE_CHANGE_NOT_APPLIED
      x-roles:
      - ADMIN
  /api/products:
    get:
      description: |-
        `country` is a country's name in English, Korean or French, or its ISO code. `region` and `grape` can be in these languages too; a region also matches the regions within it, and a grape also matches its synonyms. `producer` is a wine's `producer` or `producerKo`. `vintage` is a year, or `NV`. `status` is comma-separated and defaults to `PUBLISHED`; only staff find wines in another status. `variantsOf` is a product ID, and finds its other sizes and vintages: the wines with the same producer, name, type and region.

        `sort` is `name`, `nameKo`, `price`, `vintage`, `newest`, `featured` (featured wines first, then the newest) or `available` (fewest first). Put `-` before it or `,desc` after it to reverse the order. Without `sort`, the best match comes first.

        Each word of `q` must match a wine's name, producer, region, country, type, grapes, vintage, food pairings or critics, in English, Korean or French. If no wine matches, descriptions and tasting notes are searched too. Accents, case, punctuation, spaces and different Korean spellings of one sound (샤또, 샤토) are ignored. A wine is also found by its parent regions (Pauillac by `bordeaux`), by the synonyms of its grapes (Shiraz by `syrah`), and by common abbreviations such as `cab sav`, `CdP`, `NZ`, `St` and `GSM`. These phrases in `q` are filters:

        - A price: `under 30`, `up to €29.99`, `over 50k`, `between 20 and 50`, `5만원 이하`, `3만원대`, `3~5만원`. An amount is in the major unit of the shop's currency, whichever currency it names. A bare number from 1900 to 2099 is a year.
        - A size: `1.5L`, `375ml`, `75cl`, `6x750ml`.
        - Non-vintage: `NV`, `non-vintage`, `논빈티지`.
        - A minimum score out of 100: `95+`, `95 points`, `95점 이상`.

        The response's `match` field gives the match type:

        - `EXACT`: the wines match as described above, or nothing was found.
        - `NEAR`: no wine has the words as typed. These wines match with one typo in a word, or two in a long word. Numbers must match exactly.
        - `PARTIAL`: no wine has all the words, and these wines have the rarest of them. Requires `partial=true`.

        For staff, `q` also finds the wines with that `sku` or `barcode`, which come first. If no wine has the words, it finds those whose `sku` contains `q`. With `Accept: text/csv`, staff can export all products.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: productSearch
      parameters:
      - description: The search query.
        in: query
        name: q
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - description: Whether to fall back to products that match only some words of
          `q`.
        in: query
        name: partial
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: "The country name in any language, or its ISO 3166 code."
        in: query
        name: country
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - description: "The region in any language, including its subregions."
        in: query
        name: region
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - description: "The grape variety in any language, including its synonyms."
        in: query
        name: grape
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 130
          minLength: 0
      - description: "The producer, as a product names it in English or Korean."
        in: query
        name: producer
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - description: "A year, or `NV` for non-vintage wines."
        in: query
        name: vintage
        required: false
        schema:
          type:
          - string
          - "null"
          pattern: "^(?:\\d{4}|NV)$"
      - description: "The bottle size, in millilitres."
        in: query
        name: bottleMl
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      - description: The wine type.
        in: query
        name: type
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
      - description: "The minimum price, in minor units of the shop's currency."
        in: query
        name: minPrice
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 0
      - description: "The maximum price, in minor units of the shop's currency."
        in: query
        name: maxPrice
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 0
      - description: "True for products in stock, false for products out of stock."
        in: query
        name: available
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: "True for products on sale, false for products taken off sale."
        in: query
        name: forSale
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: The statuses to include; defaults to `PUBLISHED`. Other statuses
          are visible only to staff.
        in: query
        name: status
        required: false
        schema:
          type:
          - array
          - "null"
          items:
            type: string
            enum:
            - DRAFT
            - PUBLISHED
            - ARCHIVED
          uniqueItems: true
      - description: "True for featured products, false for the others."
        in: query
        name: featured
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: The ID of a product whose other sizes and vintages to return.
        in: query
        name: variantsOf
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "The sort key: `name`, `nameKo`, `price`, `vintage`, `newest`,\
          \ `featured` or `available`. A leading `-` or trailing `,desc` reverses\
          \ it. Defaults to relevance with `q`, otherwise to name."
        in: query
        name: sort
        required: false
        schema:
          type:
          - string
          - "null"
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FoundProducts"
          description: The response is a file instead if `Accept` is text/csv.
        default:
          $ref: "#/components/responses/Problem"
      security:
      - {}
      - token: []
      summary: Search products
      tags:
      - Product
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
    patch:
      description: |-
        Applies `change`, a `PATCH /api/products/{id}` body, to up to 200 products. The update is atomic: if any product is unknown or cannot be updated, none is. Text search reflects the changes after a few seconds.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `PRODUCT_OFFERED_OR_ORDERED`.
      operationId: productChangeInBulk
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProductsChange"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Update products in bulk
      tags:
      - Product
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 PRODUCT_OFFERED_OR_ORDERED
      x-roles:
      - ADMIN
    post:
      description: |-
        With `forSale: false`, the product does not accept orders. By default `status` is `PUBLISHED`, and `featured` is false.

        - `price` and the stock refer to a pack of `packSize` bottles (1 by default), each of `bottleMl` millilitres (750 by default). `nonVintage` marks a blend of several years.
        - `sku` must be unique. `lwin` has 7, 11, 16 or 18 digits, which must match the wine's other fields. `barcode` has 8, 12, 13 or 14 digits with a valid check digit, and need not be unique.
        - `abv`, `region` and `grapes` are optional, and default to `null`, `""` and `[]`.
        - `country`, `region` (comma-separated), `grapes` and up to 20 foods in `pairings` can be entered in either language. `nameKo`, `producerKo`, `descriptionKo` and the other fields that end in `Ko` are optional Korean texts.
        - `tastingNote` describes appearance, aroma and taste. `scores` has up to 10 scores, whose `outOf` is 100 by default.
        - `allergens` and `ingredients` are optional texts. `energyKj`, `energyKcal`, `carbohydrate` and `sugars` are per 100 ml, the last two in grams.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: productAdd
      parameters:
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            example:
              name: Merlot
              producer: Example Estate
              vintage: 2021
              type: RED
              country: France
              region: Bordeaux
              grapes:
              - Merlot
              price: 39000
              initialStock: 120
              sku: EX-MER-21
            schema:
              $ref: "#/components/schemas/NewProduct"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Product"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a product
      tags:
      - Product
      x-problem-codes:
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/products/countries:
    get:
      description: |-
        Returns the countries of origin of published products.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: termCountries
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Term"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List product countries
      tags:
      - Term
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/products/facets:
    get:
      description: |-
        Returns the values of the facet named in `of`, with product counts. Accepts the filters of `GET /api/products`. `wines` is the number of results when the facet is set to that value; values without results are omitted. Vintages are sorted newest first, sizes smallest first, and other facets by descending count.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: termFacet
      parameters:
      - description: The facet to list.
        in: query
        name: of
        required: true
        schema:
          type: string
          enum:
          - COUNTRY
          - REGION
          - GRAPE
          - PRODUCER
          - VINTAGE
          - BOTTLE_ML
      - description: The text that a value's name must contain.
        in: query
        name: find
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - description: "The maximum number of values, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 100
          minimum: 1
      - description: The search query.
        in: query
        name: q
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - description: Whether to fall back to products that match only some words of
          `q`.
        in: query
        name: partial
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: "The country name in any language, or its ISO 3166 code."
        in: query
        name: country
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - description: "The region in any language, including its subregions."
        in: query
        name: region
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - description: "The grape variety in any language, including its synonyms."
        in: query
        name: grape
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 130
          minLength: 0
      - description: "The producer, as a product names it in English or Korean."
        in: query
        name: producer
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - description: "A year, or `NV` for non-vintage wines."
        in: query
        name: vintage
        required: false
        schema:
          type:
          - string
          - "null"
          pattern: "^(?:\\d{4}|NV)$"
      - description: "The bottle size, in millilitres."
        in: query
        name: bottleMl
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      - description: The wine type.
        in: query
        name: type
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
      - description: "The minimum price, in minor units of the shop's currency."
        in: query
        name: minPrice
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 0
      - description: "The maximum price, in minor units of the shop's currency."
        in: query
        name: maxPrice
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 0
      - description: "True for products in stock, false for products out of stock."
        in: query
        name: available
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: "True for products on sale, false for products taken off sale."
        in: query
        name: forSale
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: The statuses to include; defaults to `PUBLISHED`. Other statuses
          are visible only to staff.
        in: query
        name: status
        required: false
        schema:
          type:
          - array
          - "null"
          items:
            type: string
            enum:
            - DRAFT
            - PUBLISHED
            - ARCHIVED
          uniqueItems: true
      - description: "True for featured products, false for the others."
        in: query
        name: featured
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: The ID of a product whose other sizes and vintages to return.
        in: query
        name: variantsOf
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "The sort key: `name`, `nameKo`, `price`, `vintage`, `newest`,\
          \ `featured` or `available`. A leading `-` or trailing `,desc` reverses\
          \ it. Defaults to relevance with `q`, otherwise to name."
        in: query
        name: sort
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Choices"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security:
      - {}
      - token: []
      summary: List facet values
      tags:
      - Term
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/products/imports:
    post:
      description: |-
        The body is a file in the export format of `GET /api/products` with `Accept: text/csv`. The import runs in a single transaction, so send thousands of changes to `POST /api/products/imports/jobs`. If any row is invalid, no row is stored, and the response is 400 with the `row` and `field` of each error. `dryRun=true` stores nothing.

        Columns are detected by their headers, and values are parsed as `POST /api/products/imports/preview` describes. Prices are also in minor units if their column has only digits. Names are taken as they are, and missing values are not filled in, so a new wine needs its `producer` and `initialStock`. Pairings and scores are separated by semicolons: `James Suckling 95; Jancis Robinson 17.5/20`.

        A row updates the wine that has its `id` or, failing that, its `sku`. Otherwise it updates the wine that has its barcode, its LWIN or its name and producer, together with the same vintage, bottle size and pack size. A row that matches no wine creates one. In a row without `id`, empty cells and `initialStock` do not change an existing wine, and an empty `forSale` never does. A row is invalid if it would turn a wine into another one, by changing its vintage, bottle size or pack size, or both its name and its producer. Only a row with the `id` of a wine that is neither offered nor ordered may do that.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `IMPORT_RUNNING`, `PRODUCT_OFFERED_OR_ORDERED`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: productFileUpload
      parameters:
      - description: "Whether to report the result without storing anything, including\
          \ the idempotency key."
        in: query
        name: dryRun
        required: false
        schema:
          type: boolean
          default: false
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          text/csv:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Imported"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Import products synchronously
      tags:
      - ProductFile
      x-problem-codes:
      - 409 IMPORT_RUNNING
      - 409 PRODUCT_OFFERED_OR_ORDERED
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/products/imports/columns:
    post:
      description: |-
        Returns the detected column mapping and all importable fields, without importing anything.

        **Roles:** `ADMIN`.
      operationId: importColumns
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FilePreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a product file's columns
      tags:
      - Import
      x-roles:
      - ADMIN
  /api/products/imports/drafts:
    get:
      description: |-
        Returns up to 10,000 incomplete rows from imports with `guided=true`. These drafts are not products until completed, so other endpoints do not return them. Entries in `remarks` with `error` identify the missing fields.

        **Roles:** `ADMIN`.
      operationId: importDraftList
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportDrafts"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List import drafts
      tags:
      - ImportDraft
      x-roles:
      - ADMIN
  /api/products/imports/drafts/completion:
    post:
      description: |-
        Fills in the missing fields of up to 200 drafts, keeping the values from the file. A complete draft becomes a product with the same ID. Its status is `DRAFT`, unless `publish` is true and the file does not hide it. Unknown IDs are ignored, so retries are safe.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `IMPORT_RUNNING`.
      operationId: importDraftComplete
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DraftCompletion"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CompletedDrafts"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Complete import drafts
      tags:
      - ImportDraft
      x-problem-codes:
      - 409 IMPORT_RUNNING
      x-roles:
      - ADMIN
  /api/products/imports/drafts/deletion:
    post:
      description: |-
        Deletes up to 200 incomplete drafts. Unknown IDs are ignored.

        **Roles:** `ADMIN`.
      operationId: importDraftDiscard
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DraftSelection"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Discard import drafts
      tags:
      - ImportDraft
      x-roles:
      - ADMIN
  /api/products/imports/jobs:
    get:
      description: |-
        Returns the ten most recent imports, newest first.

        **Roles:** `ADMIN`.
      operationId: importList
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/ImportJob"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List product imports
      tags:
      - Import
      x-roles:
      - ADMIN
    post:
      description: |-
        Takes the same file and parameters as `POST /api/products/imports/preview`. Valid rows are imported in the background. Only one import runs at a time.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `IMPORT_RUNNING`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: importStart
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      - description: The default producer for new products.
        in: query
        name: producer
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - description: The default wine type for new products.
        in: query
        name: type
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
      - description: The default country for new products.
        in: query
        name: country
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - description: "The default bottle size for new products, in millilitres."
        in: query
        name: bottleMl
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 30000
          minimum: 20
      - description: "The default price for new products, in minor units of the shop's\
          \ currency."
        in: query
        name: price
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          maximum: 1000000000
          minimum: 1
      - description: "The default stock for new products, in units."
        in: query
        name: initialStock
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 1000000
          minimum: 0
      - description: Whether new products accept orders by default.
        in: query
        name: forSale
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: "The multiplier for the file's prices, such as an exchange rate\
          \ or markup."
        in: query
        name: priceFactor
        required: false
        schema:
          type:
          - number
          - "null"
          minimum: 0.000001
      - description: "The answers to import questions, as `id:value,id:value`."
        in: query
        name: answers
        required: false
        schema:
          type: string
          default: ""
      - description: Whether to hold new products as drafts instead of publishing
          them; counted in `drafts`.
        in: query
        name: asDrafts
        required: false
        schema:
          type: boolean
          default: false
      - description: Whether to keep rows with missing fields as drafts and ask additional
          questions.
        in: query
        name: guided
        required: false
        schema:
          type: boolean
          default: false
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportJob"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Start a product import
      tags:
      - Import
      x-problem-codes:
      - 409 IMPORT_RUNNING
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}:
    get:
      description: |-
        `status` is `RUNNING`, `DONE` or `CANCELLED`, unless the import is being published or has been undone. `waiting` counts unprocessed rows, and `endedAt` is absent while the job is in progress.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importFind
      parameters:
      - description: The import job ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportJob"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a product import
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/cancellation:
    post:
      description: |-
        Rows already imported are kept. Also stops a publish or undo in progress. Has no effect on a finished import.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importCancel
      parameters:
      - description: The import job ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportJob"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Cancel a product import
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/kept-wines:
    get:
      description: |-
        `fields` lists the fields that were not restored, and is empty for a new product.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importListRetained
      parameters:
      - description: The import job ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/KeptWine"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List products kept after an undo
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/photos:
    get:
      description: |-
        A file's `photos` field holds up to 8 photo URLs per product. They are downloaded after the products are imported, and appended to existing photos. A URL that an earlier import has downloaded or is downloading for the wine does not count. URLs are `skipped` if staff have uploaded a photo for the product. A later import retries `failed` downloads. The failure reasons are:

        - `NOT_AN_ADDRESS`, `ADDRESS_NOT_ALLOWED`: the value is not a URL, or it or its redirect is not a public HTTPS URL.
        - `UNREACHABLE`, `TIMED_OUT`: the host did not send a complete response within 20 seconds in any of four attempts.
        - `REJECTED`: the host responded with `httpStatus`. The statuses 408, 429 and 5xx get four attempts.
        - `TOO_LARGE`, `UNREADABLE`: the file exceeds 8 MB, or is not a JPEG or PNG file of at most 17 megapixels, or a WebP file of at most 9.
        - `TOO_MANY_PHOTOS`: this and the following photos exceed the product's limit.
        - `INTERRUPTED`: the shop stopped or crashed during the last attempt.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importPhotoProgress
      parameters:
      - description: The import job ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportedPhotos"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an import's photo progress
      tags:
      - ImportPhoto
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/publication:
    post:
      description: |-
        The import is `PUBLISHING` until its drafts are published. Has no effect on an undone import. Returns `IMPORT_RUNNING` while any other import operation is in progress.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `IMPORT_RUNNING`.
      operationId: importPublish
      parameters:
      - description: The import job ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportJob"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Publish an import's drafts
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 IMPORT_RUNNING
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/remarks:
    get:
      description: |-
        A row with an error is skipped, unless it is `incomplete`. The error codes are:

        - `MISSING`, `INVALID`: the cell is empty or not allowed. `message` says what is allowed.
        - `OTHER_CURRENCY`: the price names another currency, or has decimals in a currency without any, and there is no `priceFactor`.
        - `OPEN_QUESTION`: the cell is ambiguous and its question is unanswered.
        - `SKIPPED`: a word of the row has the answer `SKIP`, as those for beer and spirits have by default.
        - `LOST_LETTERS`: the cell has the replacement character U+FFFD.
        - `UNKNOWN_ID`, `AMBIGUOUS`, `DUPLICATE`: no wine has the ID, several wines match, or an earlier row, whose number is in `value`, describes the same wine.
        - `OTHER_WINE`, `WINE_IN_USE`: the row would turn a wine into another one. In a row without an ID, another name, producer or type is enough for that.
        - `CHANGED_MEANWHILE`: the wine was deleted, or its `sku` was taken, while the job ran.

        A row with only warnings is imported. The warning codes are:

        - `UNLIKELY`, `UNKNOWN_COUNTRY`, `EXTRA_CELLS`: the row is imported as is.
        - `CHECK_DIGIT`: the barcode is imported, but its check digit is wrong.
        - `CONTRADICTED`: the name or another cell states another value. A variant takes precedence over a column, and a column over the name.
        - `INFERRED`: no cell states the field, and `value` is assumed.
        - `IGNORED`: the wine is imported without the value, such as an unreadable barcode or a negative stock.
        - `NO_PRODUCER`: the name is also taken as the producer.
        - `NEW_NUMBER`: the row is another vintage or size of the wine that already has its `sku`. It is added as a new wine, whose `sku` is given in `value`.
        - `STOCK_KEPT`: the shop already has the wine, so the row's quantity does not change its stock.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importListRemarks
      parameters:
      - description: The import job ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/RemarkedRow"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List an import's errors and warnings
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/reversal:
    post:
      description: |-
        Deletes the products that the import created and restores the fields that it changed, unless they have been edited since. The status becomes `UNDOING`, then `UNDONE`. `undone` counts fully reverted products and `kept` the rest; a retry checks only the kept ones. Returns `IMPORT_RUNNING` while any other import operation is in progress.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `IMPORT_RUNNING`.
      operationId: importUndo
      parameters:
      - description: The import job ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportJob"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Undo a product import
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 IMPORT_RUNNING
      x-roles:
      - ADMIN
  /api/products/imports/preview:
    post:
      description: |-
        Performs a dry run. `withoutSize` counts the new wines for which 750 ml is assumed. `examples` has the first 100 new wines and the first 1,000 changed ones.

        The body is a file. Its fields are the columns of the product export, with `shopId` for `id`, and some that only supplement another field, such as `subregion`. It needs a column for `name`, `shopId`, `sku`, `barcode` or `lwin`. Without `columns`, columns are detected by their headers. Each attribute of a WooCommerce export gets a column after the file's last, and a field such as `price1500` gives a wine of that size. `docs/merchant/wines.md` explains how values are parsed, and how a row is matched to a wine.

        The parameters `producer`, `type`, `country`, `bottleMl`, `price` (in minor units), `initialStock` and `forSale` set defaults for new products. `priceFactor` multiplies the file's prices. Unknown parameters are rejected. Prices in a file are in major units: `22.99`. They are in minor units if their column header is exactly `price` and the file has the shop's IDs or the column `nonVintage`, as the export does.

        Each column has an entry in `readings`, with numbers in the export format. A question without `answer` is open, and its `rows` are skipped. A field lists at most 150 questions, the open ones first. The parameter `answers=id:value,id:value` answers questions or changes their answers, and a job remembers them for files with the same headers. An answer that is not among the `options` returns 400. The question types are:

        - `DECIMAL_MARK`: `POINT` or `COMMA`.
        - `UNIT`: `ML`, `CL` or `L` for sizes, `MAJOR` or `MINOR` for prices, and `PERCENT` or `FRACTION` for alcohol.
        - `PRICE_PER`: `CASE` sells the case that a row names at the row's price, and `BOTTLE` sells single bottles at that price.
        - `WORD`: a value of the field, `NONE` if the `word` says nothing about it, or `SKIP` to skip its rows.

        With `guided=true`, as the console sends it, a new wine with missing fields is kept as a draft (`GET /api/products/imports/drafts`), which `incomplete` counts. An optional cell that cannot be parsed is ignored with a warning, and a trailing region is stripped from producer names. Guided mode adds these questions:

        - `PRICE_PER` for every file with prices. Its additional option `ALWAYS_CASE` means that each row is a case, and `CASE_SIZE` then asks for the bottles in the cases whose rows do not state them.
        - `VAT`: `INCLUDED`, or `EXCLUDED` to add the shop's rate if it has one.
        - `WORD` for the field `heading`, about each row with a single text: a type, `COUNTRY`, `REGION` or `PRODUCER` for the rows below it, or `WINE` if it is not a heading. `HEADINGS` answers this for all unrecognised headings.
        - `PROPOSED_TYPES`: `true` gives new wines without a type the one that their appellation, colour word or grape suggests. Each such phrase has a `WORD` question. While `PROPOSED_TYPES` is open, these wines are drafts.

        `GET /api/products/imports/jobs/{id}/remarks` explains the error and warning codes.

        **Roles:** `ADMIN`.
      operationId: importPreview
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      - description: The default producer for new products.
        in: query
        name: producer
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - description: The default wine type for new products.
        in: query
        name: type
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
      - description: The default country for new products.
        in: query
        name: country
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - description: "The default bottle size for new products, in millilitres."
        in: query
        name: bottleMl
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 30000
          minimum: 20
      - description: "The default price for new products, in minor units of the shop's\
          \ currency."
        in: query
        name: price
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          maximum: 1000000000
          minimum: 1
      - description: "The default stock for new products, in units."
        in: query
        name: initialStock
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 1000000
          minimum: 0
      - description: Whether new products accept orders by default.
        in: query
        name: forSale
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: "The multiplier for the file's prices, such as an exchange rate\
          \ or markup."
        in: query
        name: priceFactor
        required: false
        schema:
          type:
          - number
          - "null"
          minimum: 0.000001
      - description: "The answers to import questions, as `id:value,id:value`."
        in: query
        name: answers
        required: false
        schema:
          type: string
          default: ""
      - description: Whether to keep rows with missing fields as drafts and ask additional
          questions.
        in: query
        name: guided
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportPreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a product import
      tags:
      - Import
      x-roles:
      - ADMIN
  /api/products/shortages:
    get:
      description: |-
        Returns products for which the point of sale (POS) sold stock that belonged to paid orders, each with its newest 1,000 paid orders still in the shop. An affected order's `hold` is `SHORT`, so packing, shipping and pick-up return `ORDER_ON_HOLD`. The shortage decreases when stock arrives or one of these orders releases units.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.
      operationId: shortageList
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/StockShortage"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List stock shortages
      tags:
      - Shortage
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/products/sku-lookups:
    post:
      description: |-
        Returns the SKUs of up to 1,000 products, omitting products without one.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: skuLookupSkus
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SkuLookup"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/WineSku"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Look up SKUs
      tags:
      - SkuLookup
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/products/stock-updates:
    post:
      description: |-
        Records up to 200 lines of point of sale (POS) sales, adjustments or stock counts; see `docs/how-to/integrations.md`. `DIFFERENCES` requires a `reference`, and `COUNT` an `at` that is not in the future. `taking` shows the sources of a decrease. A count returns 503 while order-service is unavailable.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: stockUpdateLines
      parameters:
      - description: Whether to return the result without changing stock.
        in: query
        name: preview
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            example:
              kind: DIFFERENCES
              reference: receipt-1042
              lines:
              - sku: EX-MER-21
                quantity: -2
            schema:
              $ref: "#/components/schemas/StockUpdate"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StockUpdateResult"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a stock update
      tags:
      - StockUpdate
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/stock-updates/files:
    post:
      description: |-
        Works like `POST /api/products/stock-updates`, but reads the lines from a file. See `docs/how-to/integrations.md` for the format.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: stockUpdateFile
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      - description: "The meaning of the quantities: units sold (`SALES`), signed\
          \ adjustments (`DIFFERENCES`) or a stocktake (`COUNT`)."
        in: query
        name: kind
        required: true
        schema:
          type: string
          enum:
          - SALES
          - DIFFERENCES
          - COUNT
      - description: "The time of the count, or of rows without their own time."
        in: query
        name: at
        required: false
        schema:
          type:
          - string
          - "null"
          format: date-time
      - description: The deduplication reference for rows without a receipt number;
          derived from the file content by default.
        in: query
        name: reference
        required: false
        schema:
          type:
          - string
          - "null"
      - description: Whether to return the result without changing stock.
        in: query
        name: preview
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StockUpdateResult"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Import a stock file
      tags:
      - StockUpdate
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/stock-updates/files/columns:
    post:
      description: |-
        Returns the detected column mapping, without importing anything.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: stockUpdateColumns
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FilePreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a stock file's columns
      tags:
      - StockUpdate
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/stock/unclaimed:
    get:
      description: |-
        Returns the units that could be ordered for up to 100 products, whether or not they are for sale. Unknown IDs are ignored.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: productUnclaimed
      parameters:
      - description: "The product IDs, at most 100."
        in: query
        name: ids
        required: true
        schema:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 100
          minItems: 0
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/UnclaimedUnits"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List unreserved stock
      tags:
      - Product
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/suggestions:
    get:
      description: |-
        Returns up to 3 grapes, regions, countries and foods from the catalogue that start with `q`, and the 5 best-matching products.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: termSuggestions
      parameters:
      - description: The search text typed so far.
        in: query
        name: q
        required: true
        schema:
          type: string
          maxLength: 200
          minLength: 0
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Suggestions"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Autocomplete a search
      tags:
      - Term
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/products/terms:
    get:
      description: |-
        Returns translated countries, regions, grapes, foods and critics, including custom terms.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: termList
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Terms"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List vocabulary terms
      tags:
      - Term
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/products/terms/missing:
    get:
      description: |-
        Returns untranslated names used by products, most frequent first.

        **Roles:** `ADMIN`.
      operationId: ownTermMissing
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfMissingTerm"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List untranslated terms
      tags:
      - OwnTerm
      x-roles:
      - ADMIN
  /api/products/terms/own:
    get:
      description: |-
        Custom terms extend or override the built-in vocabulary.

        **Roles:** `ADMIN`.
      operationId: ownTermList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfOwnTerm"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List custom terms
      tags:
      - OwnTerm
      x-roles:
      - ADMIN
    put:
      description: |-
        Replaces any custom or built-in term with the same kind and English name. `under` names an existing term: the parent region, the food category, or the canonical name of a grape or critic. Returns 400 if `en` or `ko` is another term's name. Products and filters reflect the term within a second, and text search after a few seconds.

        **Roles:** `ADMIN`.
      operationId: ownTermSave
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewTerm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnTerm"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Create or update a custom term
      tags:
      - OwnTerm
      x-roles:
      - ADMIN
  /api/products/terms/own/{id}:
    delete:
      description: |-
        This endpoint is idempotent.

        **Roles:** `ADMIN`.
      operationId: ownTermDelete
      parameters:
      - description: The term ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a custom term
      tags:
      - OwnTerm
      x-roles:
      - ADMIN
  /api/products/{id}:
    delete:
      description: |-
        Deletes the product with its stock and ledger. It must never have been ordered and must not be in a sale. Returns `PRODUCT_AT_SUPPLIER` if it was requested from or delivered by the supplier.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `PRODUCT_AT_SUPPLIER`, `PRODUCT_IN_SALE`, `PRODUCT_ORDERED`.
      operationId: productDelete
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a product
      tags:
      - Product
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 PRODUCT_AT_SUPPLIER
      - 409 PRODUCT_IN_SALE
      - 409 PRODUCT_ORDERED
      x-roles:
      - ADMIN
    get:
      description: |-
        A draft is visible only to staff, unless it is or was in a sale, or is in an open or paid order. An unpublished product is excluded from lists, facets, suggestions and countries, and has `forSale: false` and `available: 0`. Publishing it restores the last `forSale` value.

        - `price` and the stock refer to a pack of `packSize` bottles, each of `bottleMl` millilitres.
        - While a wine has backorders, `available` counts only the bottles that were unreserved when the first of them was placed. Bottles released later go to the backorders.
        - For 20 days after a price cut, `priceBefore` is the lowest price of the 20 days before the cut. It is null unless at least one of the prices in those 20 days applied for a whole day while the wine was on sale.
        - `title` is the display title: producer, name, vintage, and the size unless that is one bottle of 750 ml. Words that producer and name share are not repeated. `titleKo` is the Korean title. Both are derived and read-only.
        - `country`, `region` and `grapes` are returned as they were entered. `localized.en` and `localized.ko` contain their translations, the translated `pairings`, and in `critics` the name of each score's critic. Names outside the vocabulary are not translated.
        - Each additional shop language adds equivalent fields, such as `nameJa`, `titleJa`, `localized.ja`, and `ja` in terms and facets. Order lines also include `nameJa` if the wine is translated.

        `POST /api/products` describes the other fields.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `PRODUCT_NOT_FOUND`.
      operationId: productFind
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Product"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security:
      - {}
      - token: []
      summary: Retrieve a product
      tags:
      - Product
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 PRODUCT_NOT_FOUND
    patch:
      description: |-
        Omitted fields are unchanged, and lists are replaced in full. Clear `abv`, `region` and `grapes` with `null`, `""` and `[]`. `priceBefore: null` stops showing a price cut. A new barcode must have a valid check digit.

        `forSale: false` rejects new orders immediately, except through sales. Existing orders continue; `openOrders` lists those that are unpaid, backordered or unshipped.

        If the product is in a sale or an order, even a shipped one, changing `vintage`, `bottleMl` or `packSize` returns `PRODUCT_OFFERED_OR_ORDERED` with the affected `fields`. A missing vintage can always be added.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `PRODUCT_OFFERED_OR_ORDERED`.
      operationId: productChange
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            example:
              price: 36000
            schema:
              $ref: "#/components/schemas/ProductChange"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangedProduct"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update a product
      tags:
      - Product
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 PRODUCT_OFFERED_OR_ORDERED
      x-roles:
      - ADMIN
  /api/products/{id}/corrections:
    post:
      description: |-
        A negative quantity writes stock off. If too few units are unreserved, returns `STOCK_HELD` with `onHand`, `held` and the IDs of the reserving `orders`. For an open sale's stock, use `POST /api/sales/{id}/write-offs`.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `REQUEST_IN_PROGRESS`, `STOCK_HELD`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: stockCorrect
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Correction"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StockView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Adjust stock
      tags:
      - Stock
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 REQUEST_IN_PROGRESS
      - 409 STOCK_HELD
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/{id}/movements:
    get:
      description: |-
        Returns the product's stock ledger, newest first.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`.
      operationId: stockMovements
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 100
          minimum: 1
      - description: The ID of the movement after which the page starts.
        in: query
        name: after
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
      - description: Accepted as in every list; this total is always exact.
        in: query
        name: exactTotal
        required: false
        schema:
          type:
          - boolean
          - "null"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfMovementView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List stock movements
      tags:
      - Stock
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/{id}/photo:
    delete:
      description: |-
        The next entry in `photos` becomes the main photo.

        **Roles:** `ADMIN`.
      operationId: photoRemove
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a product's main photo
      tags:
      - Photo
      x-roles:
      - ADMIN
    put:
      description: |-
        Send a JPEG, PNG or WebP of up to 4 megapixels as the body. It is stripped of metadata and published at the URL in the product's `photo`. Each new photo has a new URL.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 422 `UNREADABLE_PHOTO`.
      operationId: photoReplace
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          image/*:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Set a product's main photo
      tags:
      - Photo
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 422 UNREADABLE_PHOTO
      x-roles:
      - ADMIN
  /api/products/{id}/photo/{hash}:
    delete:
      description: |-
        This endpoint is idempotent.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`.
      operationId: photoRemoveByHash
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The photo's hash, from its URL in `photos`."
        in: path
        name: hash
        required: true
        schema:
          type: string
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a product photo
      tags:
      - Photo
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      x-roles:
      - ADMIN
    get:
      description: |-
        Serves the URLs in a product's `photo` and `photos`. Each new photo has a new URL, so responses can be cached.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `NOT_FOUND`.
      operationId: photoFind
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The photo's hash, from its URL in `photos`."
        in: path
        name: hash
        required: true
        schema:
          type: string
      - description: "A smaller copy, whose longer side has 240 (`SMALL`), 560 (`MEDIUM`)\
          \ or 880 (`LARGE`) pixels. The original is returned if it is smaller, or\
          \ was only just added."
        in: query
        name: size
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SMALL
          - MEDIUM
          - LARGE
      responses:
        "200":
          content:
            image/jpeg:
              schema:
                type: string
                format: binary
            image/png:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Download a product photo
      tags:
      - Photo
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 NOT_FOUND
  /api/products/{id}/photo/{hash}/first:
    post:
      description: |-
        The photo moves to the front of `photos`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`, `PRODUCT_NOT_FOUND`.
      operationId: photoPutFirst
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The photo's hash, from its URL in `photos`."
        in: path
        name: hash
        required: true
        schema:
          type: string
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Make a photo the main photo
      tags:
      - Photo
      x-problem-codes:
      - 404 NOT_FOUND
      - 404 PRODUCT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/{id}/photos:
    post:
      description: |-
        Send a JPEG, PNG or WebP of up to 4 megapixels as the body. It is appended to `photos` unless it is a duplicate. A product can have up to 8 photos.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `TOO_MANY_PHOTOS`; 422 `UNREADABLE_PHOTO`.
      operationId: photoAdd
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          image/*:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Add a product photo
      tags:
      - Photo
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 TOO_MANY_PHOTOS
      - 422 UNREADABLE_PHOTO
      x-roles:
      - ADMIN
  /api/products/{id}/receipts:
    post:
      description: |-
        Idempotent by `reference`. With `saleId`, the units are reserved for that sale until it ends, instead of filling backorders. The sale must be scheduled or open for this product, and sells more than its `quantity` only after you raise it.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `SALE_NOT_PLANNED`.
      operationId: stockReceive
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/StockReceipt"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StockView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Receive stock
      tags:
      - Stock
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 SALE_NOT_PLANNED
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/{id}/restock-subscription:
    delete:
      description: |-
        This endpoint is idempotent.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: restockSubscriptionUnsubscribe
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a back-in-stock subscription
      tags:
      - RestockSubscription
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      x-roles:
      - CUSTOMER
    get:
      description: |-
        `subscribed` is false once the subscription has ended.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: restockSubscriptionFind
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestockSubscription"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a back-in-stock subscription
      tags:
      - RestockSubscription
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      x-roles:
      - CUSTOMER
    put:
      description: |-
        Emails the customer whenever the product is back in stock. The subscription ends when they order the product, after 3 emails, or on `DELETE`. A customer can have up to 1,000 subscriptions. This endpoint is idempotent.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 409 `TOO_MANY_SUBSCRIPTIONS`.
      operationId: restockSubscriptionSubscribe
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a back-in-stock subscription
      tags:
      - RestockSubscription
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 409 TOO_MANY_SUBSCRIPTIONS
      x-roles:
      - CUSTOMER
  /api/products/{id}/stock:
    get:
      description: |-
        `allotted` is the part of `held` that scheduled and open sales have left to sell.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`.
      operationId: stockStock
      parameters:
      - description: The product ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StockView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a product's stock
      tags:
      - Stock
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      x-roles:
      - CELLAR
      - ADMIN
  /api/release-reminders:
    get:
      description: |-
        Returns reminders, soonest release first.

        **Roles:** `CUSTOMER`.
      operationId: releaseReminderList
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/RemindedRelease"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List your release reminders
      tags:
      - ReleaseReminder
      x-roles:
      - CUSTOMER
  /api/replenishments:
    get:
      description: |-
        Returns replenishment requests to the supplier, newest first.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: replenishmentList
      parameters:
      - description: The status to filter by.
        in: query
        name: status
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - OPEN
          - ORDERED
          - FULFILLED
          - FAILED
      - description: The product ID to filter by.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfReplenishment"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List replenishments
      tags:
      - Replenishment
      x-roles:
      - CELLAR
      - ADMIN
  /api/reports/sales:
    get:
      description: |-
        Reports sales by wine, customer, sale and day for up to a year, on the same basis as the payment statement. The period is optional when filtering by `saleId`. Each list is truncated to the `limit` rows with the highest `gross`. Deleted customers have no `name`. Request the `.xlsx` media type to export all rows as a workbook.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: salesReportSales
      parameters:
      - description: "The first day of the period, in the shop's time zone."
        in: query
        name: from
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - description: "The last day of the period, in the shop's time zone."
        in: query
        name: until
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - description: The sale ID to filter by.
        in: query
        name: saleId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: The maximum number of rows per list.
        in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 10000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SalesReport"
          description: The response is a file instead if `Accept` is application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve the sales report
      tags:
      - SalesReport
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/reports/vat:
    get:
      description: |-
        Reports net revenue and VAT by country and rate, and the litres shipped to each country, for up to a year (typically a quarter). As in the payment statement, amounts count on the transaction date. Pick-ups, and international orders taxed at the shop's rate, count towards the shop's country. A row without `vatPercent` covers orders with no configured rate.

        In `shipments`, `sent` includes replacements. `refunded` is the shipped volume refunded in the period, and is not deducted from `sent`. Request the `.xlsx` media type for a workbook that also lists litres by wine.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: vatReportVat
      parameters:
      - description: "The first day of the period, in the shop's time zone."
        in: query
        name: from
        required: true
        schema:
          type: string
          format: date
      - description: "The last day of the period, in the shop's time zone."
        in: query
        name: until
        required: true
        schema:
          type: string
          format: date
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VatReport"
          description: The response is a file instead if `Accept` is application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve the VAT report
      tags:
      - VatReport
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/restock-subscriptions:
    get:
      description: |-
        Returns subscriptions, newest first.

        **Roles:** `CUSTOMER`.
      operationId: restockSubscriptionList
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/SubscribedProduct"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List your back-in-stock subscriptions
      tags:
      - RestockSubscription
      x-roles:
      - CUSTOMER
  /api/restock-subscriptions/unsubscribe:
    get:
      description: |-
        Returns an HTML confirmation page, without unsubscribing.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: unsubscribeShowConfirmation
      parameters:
      - description: The token from the emailed link.
        in: query
        name: token
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          content:
            text/html:
              schema:
                type: string
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Show the back-in-stock unsubscribe page
      tags:
      - Unsubscribe
      x-problem-codes:
      - 400 INVALID_LINK
    post:
      description: |-
        One-click unsubscribe (RFC 8058). It is idempotent, accepts any origin and returns an HTML page. It also blocks new subscriptions to the product until the customer's next `PUT`.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: unsubscribeUnsubscribe
      parameters:
      - description: The token from the emailed link.
        in: query
        name: token
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          content:
            text/html:
              schema:
                type: string
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Unsubscribe from back-in-stock emails
      tags:
      - Unsubscribe
      x-problem-codes:
      - 400 INVALID_LINK
  /api/sagas:
    get:
      description: |-
        Returns sagas, newest first, excluding those that ended more than 90 days ago.

        **Roles:** `ADMIN`.
      operationId: sagaSearch
      parameters:
      - description: The saga state to filter by.
        in: query
        name: state
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - ORDER_PENDING
          - CHECK_COUPON
          - CHECK_STOCK
          - AWAIT_STOCK
          - APPLY_COUPON
          - ORDER_COMPLETED
          - COMMIT_STOCK
          - ORDER_PAID
          - ROLLBACK_COMMIT
          - ROLLBACK_COUPON
          - ROLLBACK_STOCK
          - ORDER_CANCELED
      - description: The phase to filter by. `COMPENSATED` covers the last 24 hours.
        in: query
        name: phase
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - RUNNING
          - COMPENSATING
          - COMPENSATED
      - description: True to return only stuck sagas.
        in: query
        name: stuck
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: The cancellation reason to filter by.
        in: query
        name: reason
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - STOCK_OUT
          - PROMO_CODE_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_POS
      - description: "An order ID or its last eight characters, a customer or product\
          \ ID, a promo code, or part of a product name or cancellation reason."
        in: query
        name: q
        required: false
        schema:
          type:
          - string
          - "null"
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSagaView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List sagas
      tags:
      - Saga
      x-roles:
      - ADMIN
  /api/sagas/summary:
    get:
      description: |-
        Counts open sagas by state, and ended sagas per minute for the last hour.

        **Roles:** `ADMIN`.
      operationId: sagaSummary
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SagaSummary"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve saga counts
      tags:
      - Saga
      x-roles:
      - ADMIN
  /api/sagas/{orderId}:
    get:
      description: |-
        Returns an order's saga and its log. See `docs/reference/asyncapi.yaml` for the message formats. After 90 days, the log retains only timeline entries.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: sagaFind
      parameters:
      - description: The order ID.
        in: path
        name: orderId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SagaView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a saga
      tags:
      - Saga
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sagas/{orderId}/cancel:
    post:
      description: |-
        Cancels the order and shows `message` to the customer. Preview the effect with `GET /api/sagas/{orderId}/preview`. A `WRONG_STATUS` error includes the saga's `state`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaCancel
      parameters:
      - description: The order ID.
        in: path
        name: orderId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Reason"
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SagaView"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Cancel a saga
      tags:
      - Saga
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sagas/{orderId}/pause:
    post:
      description: |-
        Preview the effect with `GET /api/sagas/{orderId}/preview`. A `WRONG_STATUS` error includes the saga's `state`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaPause
      parameters:
      - description: The order ID.
        in: path
        name: orderId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Note"
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SagaView"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Pause a saga
      tags:
      - Saga
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sagas/{orderId}/preview:
    get:
      description: |-
        Performs a dry run. Returns the resulting state, the messages to be sent (`sends`) and the steps to be compensated (`laterCompensations`).

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaPreview
      parameters:
      - description: The order ID.
        in: path
        name: orderId
        required: true
        schema:
          type: string
          format: uuid
      - description: The action to preview.
        in: query
        name: action
        required: true
        schema:
          type: string
          enum:
          - RETRY
          - CANCEL
          - PAUSE
          - RESUME
      - description: The operator's reason for the action.
        in: query
        name: reason
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 500
          minLength: 0
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PreviewView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a saga action
      tags:
      - Saga
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sagas/{orderId}/resume:
    post:
      description: |-
        Preview the effect with `GET /api/sagas/{orderId}/preview`. A `WRONG_STATUS` error includes the saga's `state`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaResume
      parameters:
      - description: The order ID.
        in: path
        name: orderId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Note"
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SagaView"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Resume a saga
      tags:
      - Saga
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sagas/{orderId}/retry:
    post:
      description: |-
        Resends the pending command. Preview the effect with `GET /api/sagas/{orderId}/preview`. A `WRONG_STATUS` error includes the saga's `state`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaRetry
      parameters:
      - description: The order ID.
        in: path
        name: orderId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Note"
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SagaView"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Retry a saga step
      tags:
      - Saga
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales:
    get:
      description: |-
        Returns releases and ballots, most recently created first. Allocations are not included. See `GET /api/sales/{id}` for details of the fields.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: saleList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      - description: Whether to list only scheduled and open sales.
        in: query
        name: current
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSaleView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List sales
      tags:
      - Sale
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
    post:
      description: |-
        Schedules a release (flash sale), allocation or ballot, and reserves its stock. Any `missing` units are reserved as they arrive.

        - `tiers` open in sequence. Each targets a grade or group, and the last is open to all customers. A tier whose group does not exist admits no one. A tier can sell `quantity` units before the next opens.
        - `paymentWindow` applies to waitlist and allocation request orders. It is an ISO 8601 duration of up to `P30D`; the shop default is `PT24H`. A window of an hour or more that would end between 22:00 and 9:00 ends at 9:00.
        - `story` has the same format as in `PUT /api/sales/{id}/story`.
        - `paymentMethods` restricts the shop's payment methods, unless that would leave a customer with none.
        - `safeguards` protect against bots. `lotteryWindow` ranges from `PT1S` (the default) to `PT10M`. `confirmedBefore` admits accounts whose email address was confirmed or imported before that time. `boughtBefore: true` admits customers who paid for an order before the sale was created, unless that money was returned in full. If both are set, either is sufficient. `reviewed: true` puts related orders on a `REVIEW` hold.

        **Multiple wines.** Any sale accepts 1 to 12 `items` instead of `productId`, `quantity` and `price`. They share its name, schedule, tiers, safeguards and payment methods. An item's `tiers` has one element per sale tier, and omitted limits default to the sale's. `minimumBottles` (up to 999) is the minimum order size. A wine with insufficient stock does not block the others, and joins when its stock arrives.

        **Ballots** require `ballot`, and do not support tiers, waitlists, entry queues, pausing or allocation requests. The schedule must satisfy `startsAt` < `entriesUntil` ≤ `listClosesAt` < `drawAt` < `endsAt`, with entries open for at most eight weeks. By default, the list closes at `entriesUntil`, a customer can win every wine, and the randomness beacon is used if configured. The beacon proves fairness only to entrants who see the list before `drawAt`, so allow at least an hour after `listClosesAt`. `usesBeacon` fails with 400 if the server cannot verify a known beacon round.

        **Allocations** (`kind: "ALLOCATION"`) let listed customers order their shares until `endsAt`. Offers are sent once a wine's stock is fully reserved, and again for each further wine. Each customer gets one offer and one reminder. Offers include `message` (up to 2,000 characters). `leftover.to` is `SALE` (the default), `RELEASE` or `STAFF`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: saleCreate
      parameters:
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            example:
              name: Merlot 2021
              productId: 01a3f5c2-7b10-7c4e-9a31-5d2f8e6b1c07
              quantity: 120
              perCustomer: 2
              hasWaitlist: true
              startsAt: 2027-03-05T01:00:00Z
              endsAt: 2027-03-06T01:00:00Z
            schema:
              $ref: "#/components/schemas/NewSale"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleView"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a sale
      tags:
      - Sale
      x-problem-codes:
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/sales/receipt-keys:
    get:
      description: |-
        Returns the public keys for entry receipts as a JWK set.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: releaseReportReceiptKeys
      responses:
        "200":
          content:
            application/json:
              schema:
                type: object
                additionalProperties: {}
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List receipt verification keys
      tags:
      - ReleaseReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/sales/{id}:
    delete:
      description: |-
        Closes and hides a sale that has had no participants, and returns its units to stock. An allocation's open offers are withdrawn by email.

        - `SALE_HAS_CUSTOMERS`: the sale has had an admission, a waitlist entry or an allocation order.
        - `SALE_IS_TARGET_RELEASE`: the sale is the target of an allocation's `leftover`.
        - `SALE_STILL_OPEN`: applies from when the sale's units are allotted (at the earliest 5 s before its start) until shortly after it closes.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `SALE_HAS_CUSTOMERS`, `SALE_IS_TARGET_RELEASE`, `SALE_STILL_OPEN`.
      operationId: saleDelete
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a sale
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 SALE_HAS_CUSTOMERS
      - 409 SALE_IS_TARGET_RELEASE
      - 409 SALE_STILL_OPEN
      x-roles:
      - ADMIN
    get:
      description: |-
        `price` is null until it is known. A `SCHEDULED` sale with the `reason` `NOT_ENOUGH_STOCK` has only `available` units, and does not open until the `missing` units arrive. A `PAUSED` sale's `reason` is `OPERATOR` or `DRIFT`.

        `items` lists each wine. The matching top-level fields describe the first wine, with two exceptions: `status` is the first of `PAUSED`, `OPEN`, `SOLD_OUT`, `SCHEDULED` and `CLOSED` that any item has, and `cancellationMessage` is present only if all wines were cancelled.

        Ballots include `ballot`, in which large counts can be 5 s stale. A ballot is `OPEN` from `startsAt` to `endsAt`, and until then released bottles go to the next entries in the draw. `endsAt` is extended if the draw has not happened by then, and by any shop holiday after the draw.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `SALE_NOT_FOUND`.
      operationId: saleFind
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve a sale
      tags:
      - Sale
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 SALE_NOT_FOUND
    patch:
      description: |-
        All fields can be updated until 5 s before the start, or before the lottery opens if its window is longer than the default. After that, only `endsAt`, `paymentWindow`, `paymentMethods` and `quantity` can change. Added units go to the waitlist first, and removed units return to stock. Send `null` to clear `price`, `paymentWindow`, `arrivalsPerSecond`, `tiers`, `safeguards` or `paymentMethods`. `ballot` is replaced as a whole.

        - `WRONG_STATUS`: includes `saleStatus`.
        - `NOT_ENOUGH_STOCK`: `available` is the maximum quantity. Increasing `quantity` can also time out with 503 after 2 s; retry the request.
        - `UNITS_PROMISED`: `promised` is the minimum quantity.
        - `TERMS_PROMISED`: `term` identifies the field. Once a ballot has an entry, or while customers await a release's draw or are on its waitlist, an update cannot shorten `paymentWindow`, bring `endsAt` forward, remove a payment method from any customer, or reduce `quantity`.

        **Multiple wines.** Quantity, price and limits apply to `productId`, or to the first wine by default. `items` replaces all wines, which can be added, removed or reordered until one of them has its stock allotted. A wine that is to receive an allocation's leftovers cannot be removed or moved to first place (`SALE_IS_TARGET_RELEASE`). An allocation's list must be empty before another wine becomes the first. If the update is rejected for one wine, none changes, with one exception: when several open wines request more units, successful increases are kept despite `NOT_ENOUGH_STOCK`.

        **Allocations** cannot change wine or price once their stock is reserved, and `quantity` must cover all shares and manual grants. After opening, `endsAt` can only move later. Other fields are still updated when the request fails with `NOT_ENOUGH_STOCK`.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `NOT_ENOUGH_STOCK`, `OVER_ALLOCATED`, `SALE_IS_TARGET_RELEASE`, `TERMS_PROMISED`, `UNITS_PROMISED`, `WRONG_STATUS`.
      operationId: saleChange
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SalePatch"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update a sale
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 NOT_ENOUGH_STOCK
      - 409 OVER_ALLOCATED
      - 409 SALE_IS_TARGET_RELEASE
      - 409 TERMS_PROMISED
      - 409 UNITS_PROMISED
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales/{id}/admissions:
    get:
      description: |-
        Returns all admissions in order, as a tamper-evident hash chain. Fails with `WRONG_STATUS` until the release is closed or the ballot's result is published. Ballot responses include an `ETag`. See `docs/reference/admission-log.md` for the format.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: releaseReportAdmissions
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/x-ndjson:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Download the admission log
      tags:
      - ReleaseReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
  /api/sales/{id}/allocation-requests:
    get:
      description: |-
        Returns the requests for one wine in a sale, starting with the oldest open request.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: allocationRequestList
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfAllocationRequestView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List allocation requests
      tags:
      - AllocationRequest
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sales/{id}/allocation-requests/me:
    delete:
      description: |-
        A granted request cannot be withdrawn.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `INELIGIBLE`; 404 `SALE_NOT_FOUND`; 409 `ALLOCATION_REQUEST_GRANTED`, `SALE_CLOSED`, `SALE_NOT_OPEN`, `WRONG_STATUS`.
      operationId: allocationRequestWithdraw
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Withdraw your allocation request
      tags:
      - AllocationRequest
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 INELIGIBLE
      - 404 SALE_NOT_FOUND
      - 409 ALLOCATION_REQUEST_GRANTED
      - 409 SALE_CLOSED
      - 409 SALE_NOT_OPEN
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
    get:
      description: |-
        `quantity` is the number of units requested beyond `perCustomer` or the caller's share.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `SALE_NOT_FOUND`.
      operationId: allocationRequestFindMine
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnAllocationRequest"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your allocation request
      tags:
      - AllocationRequest
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 SALE_NOT_FOUND
      x-roles:
      - CUSTOMER
    put:
      description: |-
        Requests additional units. In a release, the caller must have an order in the sale, or the request fails with `ENTRY_NOT_FOUND`. In an allocation, any listed customer can make a request until it ends. A granted request cannot be changed.

        When a sale ends, leftover units go to requests before general sale. They are distributed round-robin, oldest request first, with one order per request. While requests are open, the sale also waits for units from unpaid orders. Staff grant later requests manually.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `EMAIL_NOT_CONFIRMED`, `INELIGIBLE`; 404 `ENTRY_NOT_FOUND`, `SALE_NOT_FOUND`; 409 `ALLOCATION_REQUEST_GRANTED`, `SALE_CLOSED`, `SALE_NOT_OPEN`, `SHOP_NOT_OPEN`, `SHOP_ON_HOLIDAY`, `WRONG_STATUS`.
      operationId: allocationRequestSave
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewAllocationRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnAllocationRequest"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Create or update your allocation request
      tags:
      - AllocationRequest
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 EMAIL_NOT_CONFIRMED
      - 403 INELIGIBLE
      - 404 ENTRY_NOT_FOUND
      - 404 SALE_NOT_FOUND
      - 409 ALLOCATION_REQUEST_GRANTED
      - 409 SALE_CLOSED
      - 409 SALE_NOT_OPEN
      - 409 SHOP_NOT_OPEN
      - 409 SHOP_ON_HOLIDAY
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
  /api/sales/{id}/allocation-requests/{allocationRequestId}/grant:
    post:
      description: |-
        Places an order at the sale price, payable within `paymentWindow`. `ALLOCATION_REQUEST_GRANTED` includes the existing `orderId`. Fails with `SALE_NOT_CLOSED` until the sale has returned its units to stock.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ALLOCATION_REQUEST_NOT_FOUND`, `SALE_NOT_FOUND`; 409 `ALLOCATION_REQUEST_GRANTED`, `CUSTOMER_OWES_PAYMENTS`, `NOT_ENOUGH_STOCK`, `SALE_NOT_CLOSED`, `SHOP_ON_HOLIDAY`, `WRONG_STATUS`; 503 `SELLING_STOPPED`.
      operationId: allocationRequestGrant
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: The allocation request ID.
        in: path
        name: allocationRequestId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewAllocationRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AllocationRequestView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Grant an allocation request
      tags:
      - AllocationRequest
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ALLOCATION_REQUEST_NOT_FOUND
      - 404 SALE_NOT_FOUND
      - 409 ALLOCATION_REQUEST_GRANTED
      - 409 CUSTOMER_OWES_PAYMENTS
      - 409 NOT_ENOUGH_STOCK
      - 409 SALE_NOT_CLOSED
      - 409 SHOP_ON_HOLIDAY
      - 409 WRONG_STATUS
      - 503 SELLING_STOPPED
      x-roles:
      - ADMIN
  /api/sales/{id}/allocations:
    get:
      description: |-
        For a multi-wine allocation, each row includes `items`, and `productId` selects the wine for the top-level fields. The CSV export repeats its columns for each additional wine (`quantity2`, `taken2` and so on), and can be imported again. Returns 503 if user-service is unavailable.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: listDownload
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of the wine for the top-level fields; defaults
          to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/ListedShare"
          description: The response is a file instead if `Accept` is text/csv.
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve an allocation list
      tags:
      - List
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        Saves up to 5,000 rows atomically. A customer with quantity 0 can only make an allocation request. Customers are notified if their quantity changes. Removed customers keep their orders, lose their request and cannot order more; those with an order get no email. For multiple wines, send `quantities` in the order of `items` instead of `quantity`. Quantities for a cancelled wine are ignored.

        Returns 400 with the `row` of each error if an email address is duplicated or is not a customer's confirmed address, or if a quantity is below what the customer has already ordered. `OVER_ALLOCATED` includes `available` and `productId`. Fails with `WRONG_STATUS` after the allocation ends. Returns 503 if user-service is unavailable.

        **File upload.** Send long lists as a file, because JSON may exceed the 256 KB limit. Use one row per customer, with the fields `email`, `quantity`, `quantity2` and so on. Every wine needs a column, and an empty cell means 0.

        Without a column mapping, the email column is the one containing `@`. The quantity column is headed `quantity`, `bottles`, `수량`, or the title of a wine whose stock is reserved. Only in a file without headings, the quantity comes from the sole integer column, and quantities for multiple wines follow the email address in the order of `items`. One cell can also hold an address and a quantity separated by a space.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `OVER_ALLOCATED`, `WRONG_STATUS`.
      operationId: listReplace
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/json:
            schema:
              type:
              - array
              - "null"
              items:
                $ref: "#/components/schemas/NewShare"
          application/octet-stream:
            schema:
              type: string
              format: binary
          text/csv:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AllocationView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Replace an allocation list
      tags:
      - List
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 OVER_ALLOCATED
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales/{id}/allocations/columns:
    post:
      description: |-
        Returns the column mapping for a file without importing it.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`.
      operationId: listColumns
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
          text/csv:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FilePreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview an allocation file's columns
      tags:
      - List
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sales/{id}/allocations/grants:
    post:
      description: |-
        Places an order from the units not assigned to any share or order. Fails with `ADULT_CHECK_REQUIRED` if the customer has not passed age verification.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `OVER_ALLOCATED`, `REQUEST_IN_PROGRESS`, `SHOP_ON_HOLIDAY`, `WRONG_STATUS`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: listGrantManually
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewGrant"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ShareOrder"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Grant allocation units to a customer
      tags:
      - List
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 OVER_ALLOCATED
      - 409 REQUEST_IN_PROGRESS
      - 409 SHOP_ON_HOLIDAY
      - 409 WRONG_STATUS
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - ADMIN
  /api/sales/{id}/allocations/log:
    get:
      description: |-
        Returns the log for one wine in the allocation, newest first.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: listLog
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfLoggedAction"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List an allocation's activity
      tags:
      - List
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sales/{id}/allocations/preview:
    post:
      description: |-
        Takes the same file as `PUT /api/sales/{id}/allocations`, and returns each row's customer or `error`, plus `quantities` for multiple wines. The list is not saved, but the column mapping is remembered.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`.
      operationId: listPreview
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
          text/csv:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CheckedList"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Validate an allocation list
      tags:
      - List
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sales/{id}/allocations/suggestion:
    get:
      description: |-
        Distributes the units in proportion to each customer's recent spending, net of refunds and chargebacks, using the Sainte-Laguë method. Nothing is saved. For multiple wines, each row includes `quantities`, and `productId` selects the wine for the top-level fields.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: listSuggest
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "The purchase history to consider, in months."
        in: query
        name: months
        required: false
        schema:
          type: integer
          format: int32
          default: 24
          maximum: 120
          minimum: 1
      - description: The maximum units of each wine per customer.
        in: query
        name: perCustomer
        required: false
        schema:
          type: integer
          format: int32
          default: 6
          maximum: 999
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SuggestedList"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Suggest an allocation list
      tags:
      - List
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sales/{id}/audit:
    get:
      description: |-
        Returns one wine's unit counts from Redis and from the database, and the `drift` between them.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: releaseReportAudit
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Audit a release's stock
      tags:
      - ReleaseReport
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales/{id}/cancellation:
    get:
      description: |-
        Returns the cancellation's progress, or `SALE_NOT_FOUND` if the sale was not cancelled.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: saleCancellationProgress
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The product ID, for the cancellation of one wine."
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleCancellationView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a sale cancellation
      tags:
      - SaleCancellation
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
    post:
      description: |-
        Closes the sale, then cancels and refunds its orders asynchronously. The request is idempotent and allowed in any status. Shipped and collected orders are not cancelled, and are listed in `sent`. Each customer with an admission, waitlist place, draw entry or offer gets one email with `message`, which the sale exposes as `cancellationMessage`. A cancelled allocation grants no requests, and all its units go on general sale regardless of `leftover`.

        With `productId`, only that wine is cancelled: its lines are removed and refunded, and its customers are emailed. Other lines remain, unless an unpaid order's total would be too small to charge. `cancelled` then counts the orders that lost the wine. A release ends when its last open wine is cancelled.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: saleCancellationCreate
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The product ID, to cancel only one wine."
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewSaleCancellation"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleCancellationView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Cancel a sale
      tags:
      - SaleCancellation
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales/{id}/close:
    post:
      description: |-
        Closes the sale, or ends an allocation's ordering period. The request is idempotent.

        Fails with `TERMS_PROMISED` while draw entries are waiting, either in a release with an extended `lotteryWindow` or for released units in a drawn ballot. Before its draw, a ballot with entrants fails with `WRONG_STATUS`. Cancel such a sale instead, which notifies its entrants.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `TERMS_PROMISED`, `WRONG_STATUS`.
      operationId: saleClose
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Close a sale
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 TERMS_PROMISED
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales/{id}/entries:
    get:
      description: |-
        Returns entry outcomes, newest first. Repeated rejections are listed once. Entries are retained for 30 days after the sale.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: releaseReportEntries
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The entry outcome to filter by.
        in: query
        name: outcome
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - ADMITTED
          - WAITLISTED
          - SOLD_OUT
          - ALREADY_ENTERED
          - INELIGIBLE
          - SALE_NOT_OPEN
          - SALE_CLOSED
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfPastEntry"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a release's entries
      tags:
      - ReleaseReport
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
    post:
      description: |-
        Entering a release has one of these outcomes:

        - 201 `ADMITTED`, with `Location`: order `orderId` was placed, and `number` is the admission number, starting at 1. If the order ends unpaid, the customer can enter again.
        - 202 `WAITLISTED`: the customer is on the waitlist at `position`. Each released unit goes to the first customer in line, who is emailed and must pay within `paymentWindow`.
        - 202 `QUEUED`, with `Retry-After`: the customer is in the entry queue. Retry after `retryAfter` seconds, with `ticket` in the `Queue-Ticket` header.
        - 202 `IN_LOTTERY`, only if `lotteryWindow` exceeds one second: retry at `drawAt` with the same `Idempotency-Key` for the result. A losing entry gets `WAITLISTED`, even without `hasWaitlist`. It gets `SOLD_OUT` if it requests more than can become available, or `IN_LOTTERY` if the next tier's lottery is already open.

        Entries are all-or-nothing by default. With `acceptsFewer: true`, the customer gets whatever is available at their turn, including in a lottery or on the waitlist. A retry with the same `Idempotency-Key` keeps its place until the sale ends.

        - `INVALID_REQUEST`: also returned if the quantity exceeds `perCustomer`, or the body is several kilobytes long.
        - `INVALID_TICKET`: the ticket is forged, used up or issued to another customer.
        - `INELIGIBLE`: the customer can never enter this sale.
        - `CONFLICT_OF_INTEREST`: the caller is a staff member, and the sale is a ballot or a release that they made decisions about.
        - `SALE_NOT_OPEN`: the sale is paused, or has not reached this customer's `startsAt`, which the error includes.
        - `ALREADY_ENTERED`: includes the `orderId` of the customer's unpaid order, or of the last paid order if another entry would exceed `perCustomer`.
        - `IDEMPOTENCY_KEY_REUSED`: the key was used with a different `quantity` or `acceptsFewer`.
        - `SERVICE_UNAVAILABLE`: Redis is unavailable, or the customer's previous request is still in progress.

        **Multiple wines.** Send `items` instead of `quantity`, which refers to the first wine. The entry produces one admission and one order. Without `acceptsFewer`, the customer gets every wine in full or `SOLD_OUT`, and only single-wine entries can join a waitlist. With it, the customer gets what remains of each wine and joins the waitlist for each sold-out wine; reusing an admission's key with an added wine then returns the original admission. A wine that is cancelled or awaiting stock counts as sold out and has no waitlist. Each filled waitlist position becomes a separate order. The top-level `position` in the response is the best position across `items`.

        **Minimum order.** `BELOW_MINIMUM` includes the `minimumBottles` that currently applies to the customer: the sale's minimum or, if lower, all that the customer has bought and could still get. Other customers' unpaid orders do not lower it, because their bottles may be released. Only bottles that the entry would get immediately count towards it. Draw entries are checked on submission, and waitlist positions have no minimum.

        **Ballots** return 202 `IN_LOTTERY`. The entry replaces the customer's previous one, and a receipt is emailed unless nothing changed. `SALE_NOT_OPEN` also applies to a wine awaiting stock. `SALE_CLOSED` applies after `entriesUntil` and to a cancelled wine.

        **Allocations** return 201 `ADMITTED` with one order for all requested units, or fail; `acceptsFewer` is ignored. Units released by an earlier order can be ordered again. The request fails with 400 if a wine is not on offer or the quantity exceeds the remaining share, `INELIGIBLE` without a share, and `ALREADY_ENTERED` if an order is unpaid or the share is used up. `minimumBottles` is capped at the sum of the customer's shares, and applies to every order.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 400 `INVALID_TICKET`; 403 `ADULT_CHECK_REQUIRED`, `CONFLICT_OF_INTEREST`, `EMAIL_NOT_CONFIRMED`, `INELIGIBLE`; 404 `SALE_NOT_FOUND`; 409 `ALREADY_ENTERED`, `BELOW_MINIMUM`, `REQUEST_IN_PROGRESS`, `SALE_CLOSED`, `SALE_NOT_OPEN`, `SHOP_NOT_OPEN`, `SHOP_ON_HOLIDAY`, `SOLD_OUT`, `WRONG_STATUS`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: entryEnter
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The entry queue ticket from a previous `QUEUED` response.
        in: header
        name: Queue-Ticket
        required: false
        schema:
          type:
          - string
          - "null"
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            example:
              quantity: 2
              acceptsFewer: true
            schema:
              $ref: "#/components/schemas/NewEntry"
      responses:
        "201":
          content:
            application/json:
              example:
                outcome: ADMITTED
                orderId: 01a3f5c4-02d8-7f19-b6c2-3e9a41d07f55
                number: 17
                receipt: SIGNED-RECEIPT
              schema:
                $ref: "#/components/schemas/EntryView"
          description: ADMITTED
        "202":
          content:
            application/json:
              example:
                outcome: WAITLISTED
                position: 4
              schema:
                $ref: "#/components/schemas/EntryView"
          description: "WAITLISTED, QUEUED or IN_LOTTERY"
        default:
          $ref: "#/components/responses/Problem"
      summary: Enter a sale
      tags:
      - Entry
      x-problem-codes:
      - 400 INVALID_TICKET
      - 403 ADULT_CHECK_REQUIRED
      - 403 CONFLICT_OF_INTEREST
      - 403 EMAIL_NOT_CONFIRMED
      - 403 INELIGIBLE
      - 404 SALE_NOT_FOUND
      - 409 ALREADY_ENTERED
      - 409 BELOW_MINIMUM
      - 409 REQUEST_IN_PROGRESS
      - 409 SALE_CLOSED
      - 409 SALE_NOT_OPEN
      - 409 SHOP_NOT_OPEN
      - 409 SHOP_ON_HOLIDAY
      - 409 SOLD_OUT
      - 409 WRONG_STATUS
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/sales/{id}/entries/me:
    delete:
      description: |-
        Leaves the sale's waitlist, entry queue or lottery. A ballot entry can be withdrawn until `entriesUntil`, and the withdrawal is confirmed by email. For an allocation, this declines the offer: the customer gets no reminder, but keeps the share until the allocation ends.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `INELIGIBLE`; 404 `NOT_WAITING`, `SALE_NOT_FOUND`; 409 `SALE_CLOSED`, `SALE_NOT_OPEN`.
      operationId: entryLeave
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The product ID, to withdraw from only one wine."
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Withdraw your entry
      tags:
      - Entry
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 INELIGIBLE
      - 404 NOT_WAITING
      - 404 SALE_NOT_FOUND
      - 409 SALE_CLOSED
      - 409 SALE_NOT_OPEN
      x-roles:
      - CUSTOMER
    get:
      description: |-
        Fails with `ENTRY_NOT_FOUND` if the caller has no entry, unless `optional=true`. For a multi-wine release, returns the latest unpaid order, or otherwise the latest paid one; position changes are not pushed. For an allocation, returns the latest order that has not ended.

        After a ballot's draw, the outcome is `ADMITTED` with the latest `orderId`, or `WAITLISTED` if the entry has not won yet. Each item then includes its `place`, the units originally ordered (`won`), and any published winnings that the shop can no longer supply (`lost`). An excluded entry has `excluded: true`, and an `exclusionReason` until the ballot ends.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `ENTRY_NOT_FOUND`, `SALE_NOT_FOUND`.
      operationId: entryFindMine
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: True to return 204 instead of 404 if there is no entry.
        in: query
        name: optional
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EntryView"
          description: OK
        "204":
          description: "No entry, if it is optional"
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your entry
      tags:
      - Entry
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 ENTRY_NOT_FOUND
      - 404 SALE_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/sales/{id}/exclusions/{customerId}:
    delete:
      description: |-
        Removes the exclusion and notifies the customer. Fails with `WRONG_STATUS` from `listClosesAt`.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ENTRY_NOT_FOUND`, `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: saleReadmit
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The entrant's customer ID.
        in: path
        name: customerId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Restore an excluded ballot entry
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ENTRY_NOT_FOUND
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - SUPPORT
      - ADMIN
    put:
      description: |-
        Emails `reason` to the customer. The exclusion persists if the customer withdraws and enters again. Fails with `WRONG_STATUS` from `exclusionsUntil`, which is halfway between `entriesUntil` and `listClosesAt`, and at least an hour before `listClosesAt` so that the customer can appeal.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ENTRY_NOT_FOUND`, `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: saleExclude
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The entrant's customer ID.
        in: path
        name: customerId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewExclusion"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Exclude a ballot entry
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ENTRY_NOT_FOUND
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - SUPPORT
      - ADMIN
  /api/sales/{id}/holders:
    get:
      description: |-
        Returns the customers with reserved, unpaid units of one wine, sorted by admission `number`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: releaseReportHolders
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfHolder"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a release's unpaid reservations
      tags:
      - ReleaseReport
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sales/{id}/lots:
    get:
      description: |-
        Returns all lots (draw entries) in draw order, as a hash chain. Fails with `WRONG_STATUS` until the release is closed or the ballot's entry list is published. Ballot responses include an `ETag`. See `docs/reference/admission-log.md` for the format.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: releaseReportLots
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/x-ndjson:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Download the draw entry log
      tags:
      - ReleaseReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
  /api/sales/{id}/lots/me:
    get:
      description: |-
        Returns the signed receipt for the caller's latest draw entry, even after the draw. See `docs/reference/admission-log.md` for the format.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `ENTRY_NOT_FOUND`, `SALE_NOT_FOUND`.
      operationId: releaseReportLotReceipt
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LotReceipt"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your draw receipt
      tags:
      - ReleaseReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 ENTRY_NOT_FOUND
      - 404 SALE_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/sales/{id}/open:
    post:
      description: |-
        Opens the sale immediately; an allocation sends its offers. The request is idempotent. Returns 503 if product-service does not respond within 8 s; the sale then opens when it does.

        - `NOT_ENOUGH_STOCK` (with `available`): none of the wines could open.
        - `WRONG_STATUS` (with `saleStatus`): also returned while a lottery with an extended window is open.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `NOT_ENOUGH_STOCK`, `WRONG_STATUS`.
      operationId: saleOpen
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Open a sale
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 NOT_ENOUGH_STOCK
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales/{id}/outcomes:
    get:
      description: |-
        Accounts for every bottle in the ballot. The log grows as orders change, and the response includes an `ETag`. Fails with `WRONG_STATUS` until the result is published. Returns 404 for other sale types. See `docs/reference/admission-log.md` for the format.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: releaseReportOutcomes
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/x-ndjson:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Download a ballot's outcome log
      tags:
      - ReleaseReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
  /api/sales/{id}/pause:
    post:
      description: |-
        Suspends admissions to an open release. The request is idempotent.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: salePause
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Pause a release
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales/{id}/related-entries:
    get:
      description: |-
        Returns entries that share a `MAILBOX`, entries whose customers' orders share a `PHONE`, `ADDRESS` or `CARD`, and all excluded entries. Groups are sorted largest first and can span pages. Each request compares all entries, so do not poll this endpoint. Returns 404 if the sale is not a ballot, and 503 if user-service is unavailable.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: relatedEntryList
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfRelatedEntry"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a ballot's related entries
      tags:
      - RelatedEntry
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/sales/{id}/reminder:
    delete:
      description: |-
        Succeeds even if no reminder exists.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: releaseReminderCancel
      parameters:
      - description: The release ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a release reminder
      tags:
      - ReleaseReminder
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      x-roles:
      - CUSTOMER
    put:
      description: |-
        Emails the current customer about 15 minutes before the release opens to them or its lottery starts, and again whenever that time changes. Returns 404 for an allocation, and `RELEASE_NOT_PLANNED` if the release is open to everyone or has ended.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `SALE_NOT_FOUND`; 409 `RELEASE_NOT_PLANNED`.
      operationId: releaseReminderRequest
      parameters:
      - description: The release ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a release reminder
      tags:
      - ReleaseReminder
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 SALE_NOT_FOUND
      - 409 RELEASE_NOT_PLANNED
      x-roles:
      - CUSTOMER
  /api/sales/{id}/resume:
    post:
      description: |-
        Resumes admissions to an open release that was paused. The request is idempotent.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: saleResume
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Resume a release
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/sales/{id}/reviews:
    get:
      description: |-
        Returns groups of paid orders from different customers that share a `MAILBOX`, `PHONE`, `ADDRESS` or `CARD`. Groups with an order on hold come first. Returns 503 if user-service is unavailable.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: reviewGroups
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/ReviewGroup"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a release's related orders
      tags:
      - Review
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/sales/{id}/statistics:
    get:
      description: |-
        Returns the totals for `requests`, `admitted`, `soldOut`, `duplicates`, `ineligible`, `waiting`, `queued`, `paid`, `timedOut` and `cancelled`. Each `series` element covers one second and omits zero counts. After the sale ends, `series` retains only the last 90 days.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `SALE_NOT_FOUND`.
      operationId: releaseReportStatistics
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StatisticsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve release statistics
      tags:
      - ReleaseReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 SALE_NOT_FOUND
  /api/sales/{id}/story:
    get:
      description: |-
        Returns the `text` and `picture` of a release or ballot, if set. The image is served at `/api/shop/pictures/{name}`. Fails with `SALE_NOT_FOUND` for an allocation, whose story is private to listed customers; see `GET /api/allocations/me`.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `SALE_NOT_FOUND`.
      operationId: storyFindForRelease
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleStory"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve a sale's story
      tags:
      - Story
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 SALE_NOT_FOUND
    put:
      description: |-
        Allowed at any time for releases, ballots and allocations. `text` is limited to 2,000 characters per language. Omitted fields are cleared.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: storyReplace
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/StoryForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleStory"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Replace a sale's story
      tags:
      - Story
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sales/{id}/winners:
    get:
      description: |-
        Returns the entries that received an order in or after the draw, sorted by wine and draw position.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `SALE_NOT_FOUND`.
      operationId: releaseReportWinners
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfWinner"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a ballot's winners
      tags:
      - ReleaseReport
      x-problem-codes:
      - 404 SALE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sales/{id}/write-offs:
    post:
      description: |-
        Removes broken or lost units from the sale. They are deducted from stock shortly afterwards, and cannot be sold in between. `UNITS_PROMISED` includes `promised`. Fails with `WRONG_STATUS` if the sale is only scheduled, is acquiring more units or has ended. Allocations allow write-offs until their leftover units are transferred.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `SALE_NOT_FOUND`; 409 `REQUEST_IN_PROGRESS`, `UNITS_PROMISED`, `WRONG_STATUS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: saleWriteOff
      parameters:
      - description: The sale ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The product ID of a wine in the sale; defaults to the first wine.
        in: query
        name: productId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewWriteOff"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SaleView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Write off a sale's stock
      tags:
      - Sale
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 SALE_NOT_FOUND
      - 409 REQUEST_IN_PROGRESS
      - 409 UNITS_PROMISED
      - 409 WRONG_STATUS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/ses/notifications:
    post:
      description: |-
        Authenticated by an Amazon SNS signature instead of a token. The message must have been signed within the last two hours, for a topic in `winemall.email.feedback.topics`. A permanent bounce or a complaint suppresses the address. A rejected message has no effect. SNS retries after a 503.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `BAD_SIGNATURE`, `SIGNATURE_EXPIRED`; 403 `UNKNOWN_TOPIC`; 409 `ALREADY_RECEIVED`.
      operationId: sesNotificationReceive
      requestBody:
        content:
          '*/*':
            schema:
              type: string
              format: binary
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Receive an Amazon SES bounce or complaint
      tags:
      - SesNotification
      x-problem-codes:
      - 401 BAD_SIGNATURE
      - 401 SIGNATURE_EXPIRED
      - 403 UNKNOWN_TOPIC
      - 409 ALREADY_RECEIVED
  /api/session:
    delete:
      description: |-
        Logs out and clears the session cookies.

        **Roles:** none; no authentication is required.
      operationId: sessionLogout
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: End a browser session
      tags:
      - Session
    post:
      description: |-
        Works like `POST /api/auth/login`, but stores the tokens in cookies. Ends the browser's previous session.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `CODE_REQUIRED`, `WRONG_TWO_FACTOR_CODE`; 403 `ACCOUNT_BLOCKED`; 429 `LOGIN_LOCKED`.
      operationId: sessionLogin
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Credentials"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Create a browser session
      tags:
      - Session
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 CODE_REQUIRED
      - 401 WRONG_TWO_FACTOR_CODE
      - 403 ACCOUNT_BLOCKED
      - 429 LOGIN_LOCKED
  /api/session/guest:
    post:
      description: |-
        Creates a guest for this browser, and logs it in. Any address is accepted, and the response is the same whether or not it has an account. The address only receives the emails about the guest's orders. Proof of work applies as for `POST /api/users`.

        **Roles:** none; no authentication is required.

        **Problem codes:** 403 `PROOF_REQUIRED`.
      operationId: sessionSignUpAsGuest
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GuestSignUp"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Sign up as a guest
      tags:
      - Session
      x-problem-codes:
      - 403 PROOF_REQUIRED
  /api/session/link:
    post:
      description: |-
        Use this when `POST /api/session/providers/{id}/code` did not log the browser in. Send an existing account's email address and password to link it and log in.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `PROVIDER_LOGIN_FAILED`; 403 `ACCOUNT_BLOCKED`, `PASSWORD_REQUIRED`; 429 `LOGIN_LOCKED`.
      operationId: providerLinkProvider
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AccountToLink"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Link a login provider
      tags:
      - Provider
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 PROVIDER_LOGIN_FAILED
      - 403 ACCOUNT_BLOCKED
      - 403 PASSWORD_REQUIRED
      - 429 LOGIN_LOCKED
  /api/session/login-link:
    post:
      description: |-
        Logs the browser in, and revokes the account's other links. Claims an imported account. If the address has no account, returns `SIGN_UP_REQUIRED` with its `email` and keeps the link valid: repeat the request with `signUp` to create a confirmed account. Returns `EMAIL_TAKEN` if another account has confirmed the same mailbox.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`; 403 `ACCOUNT_BLOCKED`, `PROOF_REQUIRED`; 409 `EMAIL_TAKEN`; 422 `SIGN_UP_REQUIRED`.
      operationId: sessionLogInWithLink
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LoginLinkToken"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Log in with a link
      tags:
      - Session
      x-problem-codes:
      - 400 INVALID_LINK
      - 403 ACCOUNT_BLOCKED
      - 403 PROOF_REQUIRED
      - 409 EMAIL_TAKEN
      - 422 SIGN_UP_REQUIRED
  /api/session/passkey:
    post:
      description: |-
        A passkey is a discoverable WebAuthn credential with user verification, so no password or code is required. The response sets the session cookies. Send `challenge` unchanged, and all binary values in unpadded base64url.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `PASSKEY_REJECTED`, `PASSKEY_UNKNOWN`; 403 `ACCOUNT_BLOCKED`.
      operationId: passkeyLogin
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PasskeyAssertion"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Log in with a passkey
      tags:
      - Passkey
      x-problem-codes:
      - 401 PASSKEY_REJECTED
      - 401 PASSKEY_UNKNOWN
      - 403 ACCOUNT_BLOCKED
  /api/session/passkey/challenge:
    post:
      description: |-
        Returns options for `navigator.credentials.get`. Pass the UTF-8 bytes of `challenge` to the authenticator, and send the original string back with its response. A challenge is single-use and expires after 10 minutes.

        **Roles:** none; no authentication is required.
      operationId: passkeyBeginLogin
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PasskeyChallenge"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Start a passkey login
      tags:
      - Passkey
  /api/session/providers/{id}:
    post:
      description: |-
        Redirect the browser to `url`. The provider redirects back to `/login/{id}?code=&state=`.

        **Roles:** none; no authentication is required.

        **Problem codes:** 404 `NOT_FOUND`; 503 `PROVIDER_UNAVAILABLE`.
      operationId: providerBeginAtProvider
      parameters:
      - description: The provider ID.
        in: path
        name: id
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderPage"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Start a provider login
      tags:
      - Provider
      x-problem-codes:
      - 404 NOT_FOUND
      - 503 PROVIDER_UNAVAILABLE
  /api/session/providers/{id}/code:
    post:
      description: |-
        The browser that started the login can call this once, within 10 minutes. The outcome `LOGGED_IN` sets the session cookies. `ADDRESS_KNOWN` means that an account has this address, or that a password change removed the account's link to the provider. Otherwise the outcome is `UNKNOWN`. Staff and users with two-factor authentication receive `PASSWORD_REQUIRED`.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `PROVIDER_LOGIN_FAILED`; 403 `ACCOUNT_BLOCKED`, `PASSWORD_REQUIRED`; 404 `NOT_FOUND`; 503 `PROVIDER_UNAVAILABLE`.
      operationId: providerReturnFromProvider
      parameters:
      - description: The provider ID.
        in: path
        name: id
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProviderCode"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderLogin"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Complete a provider login
      tags:
      - Provider
      x-problem-codes:
      - 401 PROVIDER_LOGIN_FAILED
      - 403 ACCOUNT_BLOCKED
      - 403 PASSWORD_REQUIRED
      - 404 NOT_FOUND
      - 503 PROVIDER_UNAVAILABLE
  /api/session/refresh:
    post:
      description: |-
        Works like `POST /api/auth/refresh`, but with cookies. The previous refresh token has a 30-second grace period. A retry with the same random `Idempotency-Key` header of 16 to 64 letters, digits or hyphens is accepted until the new token is used.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `REFRESH_REUSED`.
      operationId: sessionRefresh
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Refresh a browser session
      tags:
      - Session
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 REFRESH_REUSED
  /api/session/sign-up:
    post:
      description: |-
        Use this when `POST /api/session/providers/{id}/code` did not log the browser in. Creates an account and logs in. The profile has `passwordless: true` until a password is set through a reset. If the provider has verified an unclaimed account's email address, that account is claimed instead.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `PROVIDER_LOGIN_FAILED`; 403 `ACCOUNT_BLOCKED`, `PASSWORD_REQUIRED`, `UNDER_AGE`; 409 `EMAIL_TAKEN`.
      operationId: providerSignUpWithProvider
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProviderSignUp"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Sign up with a provider
      tags:
      - Provider
      x-problem-codes:
      - 401 PROVIDER_LOGIN_FAILED
      - 403 ACCOUNT_BLOCKED
      - 403 PASSWORD_REQUIRED
      - 403 UNDER_AGE
      - 409 EMAIL_TAKEN
  /api/settings:
    get:
      description: |-
        Returns all sections and their `version`, to send as `basedOn` when updating a section. `proposals` lists suggested values for each known country.

        **Roles:** `ADMIN`.
      operationId: settingsFind
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve shop settings
      tags:
      - Settings
      x-roles:
      - ADMIN
  /api/settings/age:
    put:
      description: |-
        Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsSaveAge
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditAgeForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update age verification settings
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/branding:
    put:
      description: |-
        Sets the shop's name, logo, colour and home page. Upload `logo` and `picture` with `POST /api/settings/pictures` first. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsSaveBranding
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditBrandingForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update branding
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/changes:
    get:
      description: |-
        Returns who changed which section, newest first.

        **Roles:** `ADMIN`.
      operationId: settingsChanges
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSettingsChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List settings changes
      tags:
      - Settings
      x-roles:
      - ADMIN
  /api/settings/content:
    put:
      description: |-
        Replaces all content pages. Each appears in the storefront's menu and sitemap.

        Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsPublishContent
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditContentForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Publish content pages
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/delivery:
    put:
      description: |-
        `zones` (up to 30) override `cost`, `freeFrom` and `countries`. An empty `countries` means all countries. `postalCodes` lists up to 200 prefixes (`63`) or ranges (`63000..63644`) in one country. `prices` lists 1 to 12 rates by ascending parcel size (`upTo` bottles); the last can be unlimited. Returns 400 if a pattern cannot match any postal code in its country, or if zones overlap and neither is narrower.

        A zone's `vat` is the shop's rate, its own `percent`, or a VAT-exempt export (not allowed for the shop's country). Destinations inside the shop's VAT area, such as the EU, get the shop's rate even in an export zone. If `vat` is omitted, it is taken from the saved zone with the same area, or otherwise the same name.

        Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsSaveDelivery
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditDeliveryForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update delivery settings
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/delivery/previews:
    post:
      description: |-
        Validates draft zones and finds the zone for a test destination, without saving. A postal code pattern without `range` is invalid. `conflictsWith` and `place.zone` are indexes into `zones`.

        **Roles:** `ADMIN`.
      operationId: settingsPreviewZones
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ZoneDrafts"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ZonesPreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview delivery zones
      tags:
      - Settings
      x-roles:
      - ADMIN
  /api/settings/invoices:
    put:
      description: |-
        Each payment booked while `enabled` is true gets an invoice. Invoicing requires the business details, and a `vatNumber` unless they include a `businessNumber`. In France, one of the two must contain the SIREN. `prefix` accepts capital letters, digits and hyphens; a new prefix starts a new number sequence. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SELLER_INCOMPLETE`, `SETTINGS_CHANGED`.
      operationId: settingsSaveInvoices
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditInvoicingForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update invoicing settings
      tags:
      - Settings
      x-problem-codes:
      - 409 SELLER_INCOMPLETE
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/languages:
    put:
      description: |-
        The first language in `offered` is the default, which is used for emails and timelines if a customer's `locale` is not offered. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsSaveLanguages
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditLanguagesForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update languages
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/limits:
    put:
      description: |-
        Sets the limits on unpaid orders and backorders. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsSaveLimits
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditLimitsForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update order limits
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/merchant:
    put:
      description: |-
        Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SELLER_INCOMPLETE`, `SETTINGS_CHANGED`.
      operationId: settingsSaveMerchant
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditMerchantForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update business details
      tags:
      - Settings
      x-problem-codes:
      - 409 SELLER_INCOMPLETE
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/notices:
    put:
      description: |-
        Replaces the official texts and artwork of all notices. `requiredNotices` in the settings lists those of the shop's country; others are kept but not shown. Upload artwork with `POST /api/settings/pictures` first.

        Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsPublishNotices
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditNoticesForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Publish prescribed notices
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/opening:
    put:
      description: |-
        Opening requires the business details. The first opening fails with `CHECKLIST_INCOMPLETE` and `gaps` until the checklist at `GET /api/opening` is complete. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `CHECKLIST_INCOMPLETE`, `SELLER_INCOMPLETE`, `SETTINGS_CHANGED`.
      operationId: settingsSaveOpening
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditOpeningForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Open or close the shop
      tags:
      - Settings
      x-problem-codes:
      - 409 CHECKLIST_INCOMPLETE
      - 409 SELLER_INCOMPLETE
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/payment-methods:
    put:
      description: |-
        At least one method must have no `groupIds`, and one must work for all customers. Payment windows range from `PT1M` to `P14D`. `TRANSFER` requires a bank account; omit `account` to keep the current one. A `number` starting with two letters and two digits must be a valid IBAN. Changing the account requires step-up authentication: a login within the last five minutes. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 409 `NO_PAYMENT_METHOD`, `SETTINGS_CHANGED`.
      operationId: settingsSavePaymentMethods
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditPaymentMethodsForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update payment methods
      tags:
      - Settings
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 409 NO_PAYMENT_METHOD
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/pickup:
    put:
      description: |-
        If a store's address changes, customers with pending pick-ups there are emailed. A store with open orders cannot be removed; removed stores remain in `removedStores`. Disabling pick-up fails with `NO_PAYMENT_METHOD` if no payment method would remain that works for all customers. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `NO_PAYMENT_METHOD`, `SETTINGS_CHANGED`, `STORE_IN_USE`.
      operationId: settingsSavePickup
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditPickupForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update pick-up settings
      tags:
      - Settings
      x-problem-codes:
      - 409 NO_PAYMENT_METHOD
      - 409 SETTINGS_CHANGED
      - 409 STORE_IN_USE
      x-roles:
      - ADMIN
  /api/settings/pictures:
    post:
      description: |-
        Send a JPEG, PNG or WebP of up to 4 megapixels. To display it, save the returned `name` as `logo` or `picture` in the `branding` settings, as `picture` in a sale's story, or as the `content` of a prescribed notice.

        **Roles:** `ADMIN`.

        **Problem codes:** 422 `UNREADABLE_PHOTO`.
      operationId: shopPictureUpload
      requestBody:
        content:
          image/*:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UploadedPicture"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Upload a shop image
      tags:
      - ShopPicture
      x-problem-codes:
      - 422 UNREADABLE_PHOTO
      x-roles:
      - ADMIN
  /api/settings/privacy:
    put:
      description: |-
        Changed wording creates a new version, such as `2026-12-20.1`. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsPublishPrivacy
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditLegalTextForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Publish the privacy policy
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/region:
    put:
      description: |-
        Sets the country, time zone and currency, and optionally `vatPercent`. The currency and time zone are locked once an order exists. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `REGION_FIXED`, `SELLER_INCOMPLETE`, `SETTINGS_CHANGED`.
      operationId: settingsSaveRegion
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditRegionForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update regional settings
      tags:
      - Settings
      x-problem-codes:
      - 409 REGION_FIXED
      - 409 SELLER_INCOMPLETE
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/terms:
    put:
      description: |-
        Changed wording creates a new version, such as `2026-12-20.1`. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsPublishTerms
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditLegalTextForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Publish the terms of sale
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/times-to-pay:
    put:
      description: |-
        Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsSaveTimesToPay
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditTimesToPayForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update payment windows
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/vat:
    put:
      description: |-
        An order gets the rate in force on the day of its payment: that of the latest of `changes` that has begun, or else `percent`. Paid orders keep their rate. While there are saved `changes`, a request with a new `percent` must include `changes`. Send the complete section as `value`, and the `version` you last read as `basedOn`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsSaveVat
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditVatForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SettingsView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update the VAT rate
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/shipments/imports:
    post:
      description: |-
        Marks the orders in a carrier's file as shipped, with one parcel per tracking number. The file has up to 2,000 rows with the fields `order`, `trackingNumber` and optionally `carrier`. Each row's `result` is `SHIPPED`, `UNCHANGED`, or the reason it was skipped, such as `OWN_ORDER` for the caller's own order.

        Imports are idempotent. A later file adds parcels if the carrier matches, but never replaces a parcel or restores a cancelled shipment. Numbers that staff corrected or that belong to another parcel are skipped.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: shipmentImportImportFile
      parameters:
      - description: The default carrier for rows without one.
        in: query
        name: carrier
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportedShipments"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Import tracking numbers
      tags:
      - ShipmentImport
      x-roles:
      - CELLAR
      - ADMIN
  /api/shipments/imports/columns:
    post:
      description: |-
        Returns the column mapping for a carrier's file without importing it.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: shipmentImportColumns
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FilePreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a tracking file's columns
      tags:
      - ShipmentImport
      x-roles:
      - CELLAR
      - ADMIN
  /api/shop:
    get:
      description: |-
        Returns the shop's business details, branding, currency, languages, legal text versions, and launch and trial status. Business details may be missing until the shop opens.

        **Roles:** none; no authentication is required.
      operationId: shopSeller
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ShopView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve the shop
      tags:
      - Shop
  /api/shop/pages/{slug}:
    get:
      description: |-
        Returns 404 `NOT_FOUND` for a slug not listed by `GET /api/shop`.

        **Roles:** none; no authentication is required.
      operationId: shopPage
      parameters:
      - description: The page's slug.
        in: path
        name: slug
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ContentPage"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve a content page
      tags:
      - Shop
  /api/shop/pictures/{name}:
    get:
      description: |-
        Returns the logo, the home page image, a notice's artwork or a sale's image. The response can be cached indefinitely. An unknown name returns 404 `NOT_FOUND`.

        **Roles:** none; no authentication is required.
      operationId: shopPicture
      parameters:
      - description: The image's file name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            image/jpeg:
              schema:
                type: string
                format: binary
            image/png:
              schema:
                type: string
                format: binary
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Download a shop image
      tags:
      - Shop
  /api/shop/privacy:
    get:
      description: |-
        Returns 404 `NOT_FOUND` for a version not listed in `versions`.

        **Roles:** none; no authentication is required.
      operationId: shopPrivacy
      parameters:
      - description: The version to retrieve; defaults to the current one.
        in: query
        name: version
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LegalTextView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve the privacy policy
      tags:
      - Shop
  /api/shop/terms:
    get:
      description: |-
        Returns 404 `NOT_FOUND` for a version not listed in `versions`.

        **Roles:** none; no authentication is required.
      operationId: shopTerms
      parameters:
      - description: The version to retrieve; defaults to the current one.
        in: query
        name: version
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LegalTextView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Retrieve the terms of sale
      tags:
      - Shop
  /api/staff:
    get:
      description: |-
        Returns both `INVITED` and `ACTIVE` staff members.

        **Roles:** `ADMIN`.
      operationId: staffList
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfStaffMember"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List staff
      tags:
      - Staff
      x-roles:
      - ADMIN
    post:
      description: |-
        Emails a `/staff-invitation?token=` link, valid for seven days. Existing staff receive the new role immediately. Requires a login within the last five minutes (step-up authentication).

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 409 `EMAIL_TAKEN`, `LAST_ADMINISTRATOR`.
      operationId: staffInvite
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Invitation"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StaffMember"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Invite a staff member or change a role
      tags:
      - Staff
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 409 EMAIL_TAKEN
      - 409 LAST_ADMINISTRATOR
      x-roles:
      - ADMIN
  /api/staff/acceptances:
    post:
      description: |-
        The invited user sends the token from the emailed link. The role takes effect with the next access token.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 400 `INVALID_LINK`; 403 `ACCOUNT_BLOCKED`; 409 `LAST_ADMINISTRATOR`.
      operationId: staffAccept
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Acceptance"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Accept a staff invitation
      tags:
      - Staff
      x-problem-codes:
      - 400 INVALID_LINK
      - 403 ACCOUNT_BLOCKED
      - 409 LAST_ADMINISTRATOR
      x-roles:
      - CUSTOMER
  /api/staff/changes:
    get:
      description: |-
        Returns role changes, newest first.

        **Roles:** `ADMIN`.
      operationId: staffChanges
      parameters:
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfRoleChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List role changes
      tags:
      - Staff
      x-roles:
      - ADMIN
  /api/staff/{id}:
    delete:
      description: |-
        The account becomes a customer account. Requires a login within the last five minutes (step-up authentication).

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`; 409 `LAST_ADMINISTRATOR`.
      operationId: staffRemove
      parameters:
      - description: The user ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Remove a staff member
      tags:
      - Staff
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 404 NOT_FOUND
      - 409 LAST_ADMINISTRATOR
      x-roles:
      - ADMIN
  /api/staff/{id}/two-factor:
    delete:
      description: |-
        Removes two-factor authentication and all passkeys of a staff member or customer, and revokes their sessions. Returns 403 for your own ID. Requires a login within the last five minutes (step-up authentication).

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`.
      operationId: twoFactorReset
      parameters:
      - description: The user ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Reset a user's two-factor authentication
      tags:
      - TwoFactor
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/stores:
    get:
      description: |-
        Returns the stores that accept orders, or an empty list if pick-up is disabled. Use `all=true` to resolve the stores of existing orders.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: fulfilmentListStores
      parameters:
      - description: "Whether to list all stores, including closed and removed ones."
        in: query
        name: all
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Store"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List pick-up stores
      tags:
      - Fulfilment
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/supplier/deliveries:
    post:
      description: |-
        Each `deliveryId` is counted only once. The quantity is 1 to 1,000,000.

        The request is authenticated by the headers of [Standard Webhooks](https://www.standardwebhooks.com): `webhook-id`, `webhook-timestamp` and `webhook-signature`. The timestamp is in seconds, with a tolerance of 5 minutes. The signature is `v1,` followed by the base64 of the HMAC-SHA256 over `id.timestamp.body`, and several signatures can be separated by spaces. The key is the base64 text after `whsec_` in the secret. A missing header or out-of-range timestamp also returns `BAD_SIGNATURE`.

        **Roles:** none; no authentication is required.

        **Problem codes:** 401 `BAD_SIGNATURE`; 404 `PRODUCT_NOT_FOUND`.
      operationId: deliveryDeliver
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeliveryNotice"
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeliveryNotice"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Receive a supplier delivery
      tags:
      - Delivery
      x-problem-codes:
      - 401 BAD_SIGNATURE
      - 404 PRODUCT_NOT_FOUND
  /api/today:
    get:
      description: |-
        Returns sales totals and counts of orders awaiting fulfilment. `sales` and `yesterday` match the payment statement for those days in the shop's time zone.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.
      operationId: todayFind
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Today"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve today's summary
      tags:
      - Today
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/users:
    get:
      description: |-
        Returns a list with the matching user, or an empty list.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: userFind
      parameters:
      - description: The exact email address.
        in: query
        name: email
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Find a user by email
      tags:
      - User
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    post:
      description: |-
        Creates an account and emails a confirmation link. `locale` is `ko` (the default), `en` or another shop language. `marketing: true` gives marketing consent. `EMAIL_TAKEN` includes `unclaimed: true` if the address belongs to an imported account.

        If the shop requires proof of work, `PROOF_REQUIRED` includes an ALTCHA `challenge` for this address. Solve it and send the payload as `proof`. Each solution is valid for one account.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `PASSWORD_TOO_COMMON`; 403 `PROOF_REQUIRED`; 409 `EMAIL_TAKEN`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: userSignUp
      parameters:
      - description: A unique key that makes the request safe to retry.
        in: header
        name: Idempotency-Key
        schema:
          type: string
          maxLength: 255
          minLength: 1
      requestBody:
        content:
          application/json:
            example:
              email: anna@example.com
              password: a long phrase of her own
              name: Anna Kim
              locale: en
            schema:
              $ref: "#/components/schemas/SignUp"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Sign up
      tags:
      - User
      x-problem-codes:
      - 400 PASSWORD_TOO_COMMON
      - 403 PROOF_REQUIRED
      - 409 EMAIL_TAKEN
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
  /api/users/confirmations:
    post:
      description: |-
        Takes the token from the `/confirm?token=` link emailed after sign-up or an email change. Returns `EMAIL_TAKEN` if another account has confirmed the same mailbox (`a+x@` counts as `a@`). Until confirmation, sale entries, coupon claims and backorders are rejected with `EMAIL_NOT_CONFIRMED`.

        **Roles:** none; no authentication is required.

        **Problem codes:** 400 `INVALID_LINK`; 409 `EMAIL_TAKEN`.
      operationId: userConfirmEmail
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Confirmation"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Confirm an email address
      tags:
      - User
      x-problem-codes:
      - 400 INVALID_LINK
      - 409 EMAIL_TAKEN
  /api/users/directory/entries:
    post:
      description: |-
        Accepts up to 100 IDs.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: directoryDirectoryEntries
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DirectoryLookup"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/DirectoryEntry"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Look up directory entries
      tags:
      - Directory
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/directory/ids:
    get:
      description: |-
        order-service builds `GET /api/customers/directory` from this endpoint and `POST /api/users/directory/entries`.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: directoryMatchingUsers
      parameters:
      - description: The customer group ID to filter by.
        in: query
        name: group
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: A filter on marketing consent or unclaimed accounts.
        in: query
        name: only
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - CONSENTING
          - NOT_CONSENTING
          - UNCLAIMED
      - description: Whether to sort by name instead of newest first.
        in: query
        name: byName
        required: false
        schema:
          type:
          - boolean
          - "null"
      - description: The maximum number of IDs to return; unlimited by default.
        in: query
        name: limit
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      - description: The number of matches at which counting stops; unlimited by default.
        in: query
        name: countLimit
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MatchingUsers"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List matching user IDs
      tags:
      - Directory
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/imports:
    post:
      description: |-
        The body is a file. The import is idempotent, sends no email and commits in batches of 500 rows. All customers join the group named in `group`, which is created if necessary. A file can name up to 100 groups. An imported account is *unclaimed* until its owner verifies the email address. It can be in groups and on allocation lists, but cannot log in.

        `consentsGivenWhere` (up to 200 characters) and `consentsGivenUntil` (a date, no later than today) must be sent together. They are the merchant's statement, which allows undated consents to be imported. An opt-out withdraws consent even if its row is skipped, unless the customer opted in through the shop more than a day after its date.

        The response includes the first 100 rows of each remark:

        - A row is not imported with `NO_ADDRESS`, `FORMER_ADDRESS`, `NOT_CONFIRMED` or `SAME_MAILBOX`.
        - A row is partially imported with `UNUSABLE_NAME`, `CONSENT_WITHOUT_DATE`, `UNREADABLE_DATE`, `UNKNOWN_ANSWER`, `AGREED_SINCE`, `DECIDED_SINCE`, `GROUP_SKIPPED` or `NOTE_SKIPPED`.
        - `REPEATED`, `CONSENT_ENDED`, `CONSENT_ENDED_BY_UNKNOWN_ANSWER` and `OLD_CONSENT` are informational. An unrecognised consent value is treated as an opt-out, so look for that remark in a dry run.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `EMAIL_TAKEN`, `TOO_MANY_GROUPS`.
      operationId: customerImportImportCustomers
      parameters:
      - description: The name of a group to add all customers to; created if necessary.
        in: query
        name: group
        required: false
        schema:
          type:
          - string
          - "null"
      - description: The language for rows without one; the default depends on the
          shop's country.
        in: query
        name: locale
        required: false
        schema:
          type:
          - string
          - "null"
      - description: Where undated marketing consents were collected; requires `consentsGivenUntil`.
        in: query
        name: consentsGivenWhere
        required: false
        schema:
          type:
          - string
          - "null"
      - description: The last day on which undated consents were collected; requires
          `consentsGivenWhere`.
        in: query
        name: consentsGivenUntil
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - description: Whether to report the result without importing anything.
        in: query
        name: dryRun
        required: false
        schema:
          type: boolean
          default: false
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportedCustomers"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Import customers
      tags:
      - CustomerImport
      x-problem-codes:
      - 409 EMAIL_TAKEN
      - 409 TOO_MANY_GROUPS
      x-roles:
      - ADMIN
  /api/users/imports/columns:
    post:
      description: |-
        Returns the detected column mapping, without importing anything. The fields are `email`, which is required, `name`, `lastName`, `language`, `groups`, `note`, `consent`, `consentAt` and `unsubscribedAt`.

        **Roles:** `ADMIN`.
      operationId: customerImportCustomerColumns
      parameters:
      - description: "The header row number, starting at 1; 0 if there is none."
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Maps fields to column numbers, starting at 1: `name:2,price:5`."
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FilePreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Preview a customer file's columns
      tags:
      - CustomerImport
      x-roles:
      - ADMIN
  /api/users/lookups:
    post:
      description: |-
        Returns the users that match up to 1,000 email addresses and 1,000 IDs.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: userLookUp
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Lookup"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Look up users in bulk
      tags:
      - User
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/users/me:
    delete:
      description: |-
        Requires the password. Revokes all access tokens, cancels unpaid orders, and removes waitlist entries and provider links. Paid orders are refunded if they are for pick-up or have no address.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`; 409 `LAST_ADMINISTRATOR`; 429 `LOGIN_LOCKED`.
      operationId: userDelete
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AccountDeletionRequest"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete your account
      tags:
      - User
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 ACCOUNT_BLOCKED
      - 409 LAST_ADMINISTRATOR
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
    get:
      description: |-
        Returns the current user, including any marketing consent and group IDs.

        **Roles:** `CUSTOMER`.
      operationId: userProfile
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your profile
      tags:
      - User
      x-roles:
      - CUSTOMER
    patch:
      description: |-
        Updates the name, language or password. A password change requires `currentPassword`, revokes all sessions, and removes all passkeys and provider links.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 400 `PASSWORD_TOO_COMMON`; 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`; 429 `LOGIN_LOCKED`.
      operationId: userUpdate
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateProfile"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update your profile
      tags:
      - User
      x-problem-codes:
      - 400 PASSWORD_TOO_COMMON
      - 401 BAD_CREDENTIALS
      - 403 ACCOUNT_BLOCKED
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/confirmations:
    post:
      description: |-
        A guest gets what `POST /api/auth/login-links` sends, and always 202. For an account, returns 429 after five requests in a day, or after the client has requested ten links to unconfirmed addresses of the same mailbox.

        **Roles:** `CUSTOMER`.
      operationId: userResendConfirmation
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Resend the confirmation email
      tags:
      - User
      x-roles:
      - CUSTOMER
  /api/users/me/email:
    post:
      description: |-
        The change takes effect when the new address is confirmed, and the old address is notified. A `passwordless` user with an unconfirmed address omits the password and must use the first access token of a provider login, within 10 minutes; otherwise the request returns `FRESH_LOGIN_REQUIRED`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`, `FRESH_LOGIN_REQUIRED`; 409 `EMAIL_TAKEN`; 429 `LOGIN_LOCKED`.
      operationId: userChangeEmail
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ChangeEmail"
        required: true
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Request an email change
      tags:
      - User
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 ACCOUNT_BLOCKED
      - 403 FRESH_LOGIN_REQUIRED
      - 409 EMAIL_TAKEN
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/identification:
    get:
      description: |-
        Returns the `parameters` for the identity verification provider's script; the simulator has none. Returns 503 if no provider is configured.

        **Roles:** `CUSTOMER`.
      operationId: identificationWindow
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IdentificationWindow"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Start age verification
      tags:
      - Identification
      x-roles:
      - CUSTOMER
    post:
      description: |-
        Marks the user as `adult`. Until then, orders are rejected with `ADULT_CHECK_REQUIRED`, unless `age.adultCheck` is `OFF`. If a person has several accounts, only one is eligible for each sale and campaign; the others receive `INELIGIBLE`. A guest's verification covers only that session.

        `UNDER_AGE` also withdraws marketing consent. `IDENTIFICATION_INCOMPLETE` means that the certificate has no connecting information (CI); another certificate may work.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `UNDER_AGE`; 422 `IDENTIFICATION_INCOMPLETE`.
      operationId: identificationIdentify
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Identification"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Complete age verification
      tags:
      - Identification
      x-problem-codes:
      - 403 UNDER_AGE
      - 422 IDENTIFICATION_INCOMPLETE
      x-roles:
      - CUSTOMER
  /api/users/me/logins:
    get:
      description: |-
        Returns sessions, newest first. `active` is false for ended or expired sessions, and `current` marks this request's session.

        **Roles:** `CUSTOMER`.
      operationId: userLogins
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Login"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List your sessions
      tags:
      - User
      x-roles:
      - CUSTOMER
  /api/users/me/logins/{id}:
    delete:
      description: |-
        The session's tokens stop working within a second or two. A `passwordless` user omits the password and must use the first access token of a provider login, within 10 minutes.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `FRESH_LOGIN_REQUIRED`; 404 `NOT_FOUND`; 429 `LOGIN_LOCKED`.
      operationId: userEndLogin
      parameters:
      - description: The session ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EndLogin"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Revoke a session
      tags:
      - User
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 FRESH_LOGIN_REQUIRED
      - 404 NOT_FOUND
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/marketing:
    put:
      description: |-
        Consent takes effect once the email address is confirmed. Each change is confirmed by email. If age verification identified the user as a minor, opting in returns `UNDER_AGE` until they pass it.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `UNDER_AGE`.
      operationId: marketingDecideOnMarketing
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MarketingConsentChange"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update your marketing consent
      tags:
      - Marketing
      x-problem-codes:
      - 403 UNDER_AGE
      x-roles:
      - CUSTOMER
  /api/users/me/passkeys:
    get:
      description: |-
        Returns passkeys, oldest first. A password change removes all passkeys, as does any two-factor authentication change that revokes sessions.

        **Roles:** `CUSTOMER`.
      operationId: passkeyList
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Passkey"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List your passkeys
      tags:
      - Passkey
      x-roles:
      - CUSTOMER
    post:
      description: |-
        Completes the registration started by `POST /api/users/me/passkeys/challenge` and notifies the user by email. The name can be up to 60 characters. Send binary values in unpadded base64url.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `PASSKEY_REJECTED`; 403 `ACCOUNT_BLOCKED`; 409 `TOO_MANY_PASSKEYS`.
      operationId: passkeyAdd
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewPasskey"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Passkey"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Register a passkey
      tags:
      - Passkey
      x-problem-codes:
      - 401 PASSKEY_REJECTED
      - 403 ACCOUNT_BLOCKED
      - 409 TOO_MANY_PASSKEYS
      x-roles:
      - CUSTOMER
  /api/users/me/passkeys/challenge:
    post:
      description: |-
        Returns options for `navigator.credentials.create`. Pass the UTF-8 bytes of `challenge` to the authenticator, and send the original string back with its response. A challenge is single-use and expires after 10 minutes. A user can have up to ten passkeys.

        The password and code are verified as for a login. A `passwordless` user omits the password and must use the first access token of a provider login, within 10 minutes.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `CODE_REQUIRED`, `WRONG_TWO_FACTOR_CODE`; 403 `EMAIL_NOT_CONFIRMED`, `FRESH_LOGIN_REQUIRED`; 409 `TOO_MANY_PASSKEYS`; 429 `LOGIN_LOCKED`.
      operationId: passkeyBeginAdding
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PasskeyProof"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PasskeyOptions"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Start passkey registration
      tags:
      - Passkey
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 CODE_REQUIRED
      - 401 WRONG_TWO_FACTOR_CODE
      - 403 EMAIL_NOT_CONFIRMED
      - 403 FRESH_LOGIN_REQUIRED
      - 409 TOO_MANY_PASSKEYS
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/passkeys/{id}:
    delete:
      description: |-
        Also revokes the user's other sessions. A `passwordless` user omits the password and must use the first access token of a provider login, within 10 minutes.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`, `FRESH_LOGIN_REQUIRED`; 404 `NOT_FOUND`; 429 `LOGIN_LOCKED`.
      operationId: passkeyRemove
      parameters:
      - description: The passkey ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PasskeyRemoval"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a passkey
      tags:
      - Passkey
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 ACCOUNT_BLOCKED
      - 403 FRESH_LOGIN_REQUIRED
      - 404 NOT_FOUND
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/providers:
    get:
      description: |-
        A password change removes all provider links.

        **Roles:** `CUSTOMER`.
      operationId: providerProviderLinks
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/ProviderLink"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List linked login providers
      tags:
      - Provider
      x-roles:
      - CUSTOMER
  /api/users/me/providers/{id}:
    delete:
      description: |-
        Requires the password. Revokes the sessions created through the provider.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`; 429 `LOGIN_LOCKED`.
      operationId: providerUnlinkProvider
      parameters:
      - description: The provider ID.
        in: path
        name: id
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Unlink"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Unlink a login provider
      tags:
      - Provider
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 ACCOUNT_BLOCKED
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/record:
    get:
      description: |-
        Includes group names and the marketing consent history, newest first.

        **Roles:** `CUSTOMER`.
      operationId: customerRecordFindMine
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CustomerRecord"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve your customer record
      tags:
      - CustomerRecord
      x-roles:
      - CUSTOMER
  /api/users/me/two-factor:
    delete:
      description: |-
        Requires the password and a code. If two-factor authentication is `required` for the user, also revokes all sessions and removes all passkeys.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `CODE_REQUIRED`, `WRONG_TWO_FACTOR_CODE`; 429 `LOGIN_LOCKED`.
      operationId: twoFactorRemove
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PasswordAndCode"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Disable two-factor authentication
      tags:
      - TwoFactor
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 CODE_REQUIRED
      - 401 WRONG_TWO_FACTOR_CODE
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
    get:
      description: |-
        If `required` is true, the user's access tokens carry their staff role only while two-factor authentication is enabled.

        **Roles:** `CUSTOMER`.
      operationId: twoFactorState
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/State"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve two-factor authentication status
      tags:
      - TwoFactor
      x-roles:
      - CUSTOMER
    post:
      description: |-
        Requires the password. Returns the TOTP secret for an authenticator app. Complete the setup with `POST /api/users/me/two-factor/confirmation`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `EMAIL_NOT_CONFIRMED`; 409 `TWO_FACTOR_ON`; 429 `LOGIN_LOCKED`.
      operationId: twoFactorEnrol
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Password"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Enrolment"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Set up two-factor authentication
      tags:
      - TwoFactor
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 EMAIL_NOT_CONFIRMED
      - 409 TWO_FACTOR_ON
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/two-factor/confirmation:
    post:
      description: |-
        Verifies the first TOTP code, revokes the user's other sessions and removes all passkeys. Returns single-use `recoveryCodes`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `WRONG_TWO_FACTOR_CODE`; 409 `TWO_FACTOR_ON`; 429 `LOGIN_LOCKED`.
      operationId: twoFactorConfirm
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Code"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecoveryCodes"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Enable two-factor authentication
      tags:
      - TwoFactor
      x-problem-codes:
      - 401 WRONG_TWO_FACTOR_CODE
      - 409 TWO_FACTOR_ON
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/search:
    get:
      description: |-
        Returns up to 20 users whose name or email address contains every word of `q`.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: userSearch
      parameters:
      - description: The words that the name or email address must contain.
        in: query
        name: q
        required: true
        schema:
          type: string
          maxLength: 200
          minLength: 0
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Search users
      tags:
      - User
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}:
    delete:
      description: |-
        For a claimed account, use `POST /api/users/{id}/erasure`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ACCOUNT_CLAIMED`.
      operationId: customerRecordDeleteUnclaimed
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete an unclaimed account
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ACCOUNT_CLAIMED
      x-roles:
      - ADMIN
    get:
      description: |-
        Staff can retrieve any user, and see `unclaimed: true` on imported accounts. Customers can retrieve only their own profile.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: userFindById
      parameters:
      - description: The user ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a user
      tags:
      - User
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/users/{id}/block:
    delete:
      description: |-
        This endpoint is idempotent.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerRecordUnblock
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Unblock a customer
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
    put:
      description: |-
        Revokes the customer's sessions and prevents all logins, including by passkey or provider. The reason can be up to 500 characters. This endpoint is idempotent.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ACCOUNT_OF_STAFF`.
      operationId: customerRecordBlock
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BlockReason"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Block a customer
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ACCOUNT_OF_STAFF
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}/claim-links:
    post:
      description: |-
        Emails a link to claim an imported account. Returns 429 after staff have sent five links in a day.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ACCOUNT_CLAIMED`.
      operationId: customerRecordSendClaimLink
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Send an account invitation
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ACCOUNT_CLAIMED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}/erasure:
    post:
      description: |-
        Deletes the account as `DELETE /api/users/me` does, and emails the customer a confirmation. Requires a login within the last five minutes.

        Returns `CUSTOMER_IN_SALE` while the customer has an entry, a waitlist place or an open order in a sale that has not closed, and 503 if order-service is unavailable.

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`; 409 `ACCOUNT_OF_STAFF`, `CUSTOMER_IN_SALE`.
      operationId: customerRecordErase
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Erase a customer's account
      tags:
      - CustomerRecord
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 404 NOT_FOUND
      - 409 ACCOUNT_OF_STAFF
      - 409 CUSTOMER_IN_SALE
      x-roles:
      - ADMIN
  /api/users/{id}/guest-email:
    put:
      description: |-
        Available to the guest, three times, and to `SUPPORT`. The new address applies to all of the guest's unclaimed orders: their confirmations and invoices are sent again, and their pick-up codes are replaced. Any address is accepted. Sending the current address changes nothing, so a retry is safe.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `CORRECTION_LIMIT_REACHED`, `NOT_A_GUEST`.
      operationId: userCorrect
      parameters:
      - description: The guest's customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GuestEmail"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Correct a guest's email address
      tags:
      - User
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 CORRECTION_LIMIT_REACHED
      - 409 NOT_A_GUEST
      x-roles:
      - CUSTOMER
      - SUPPORT
      - ADMIN
  /api/users/{id}/logins:
    get:
      description: |-
        For a data export by staff.

        **Roles:** `ADMIN`.
      operationId: userLoginsOfCustomer
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Login"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's sessions
      tags:
      - User
      x-roles:
      - ADMIN
  /api/users/{id}/marketing-consent:
    delete:
      description: |-
        Staff can withdraw consent, but only the customer can give it.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerRecordWithdrawConsent
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Withdraw a customer's marketing consent
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}/note:
    put:
      description: |-
        Replaces the note with up to 2,000 characters. An empty note deletes it.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerRecordChangeNote
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CustomerNote"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Update a customer note
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}/passkeys:
    get:
      description: |-
        For a data export by staff.

        **Roles:** `ADMIN`.
      operationId: passkeyListOfCustomer
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Passkey"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's passkeys
      tags:
      - Passkey
      x-roles:
      - ADMIN
  /api/users/{id}/providers:
    get:
      description: |-
        For a data export by staff.

        **Roles:** `ADMIN`.
      operationId: providerProviderLinksOfCustomer
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/ProviderLink"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's login providers
      tags:
      - Provider
      x-roles:
      - ADMIN
  /api/users/{id}/record:
    get:
      description: |-
        Includes group names and the marketing consent history, newest first.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerRecordFind
      parameters:
      - description: The customer ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CustomerRecord"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a customer record
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/webhooks:
    get:
      description: |-
        `needsAttention` is true if an endpoint has been failing for two hours or was disabled by a 410 response.

        **Roles:** `ADMIN`.
      operationId: webhookEndpointList
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/WebhookEndpoint"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List webhook endpoints
      tags:
      - WebhookEndpoint
      x-roles:
      - ADMIN
    post:
      description: |-
        Returns the signing secret, which cannot be retrieved later. A shop can have up to ten endpoints. See `docs/how-to/integrations.md` for the events. Requires a login within the last five minutes (step-up authentication).

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 409 `TOO_MANY_WEBHOOKS`; 422 `URL_NOT_ALLOWED`.
      operationId: webhookEndpointAdd
      requestBody:
        content:
          application/json:
            example:
              name: Warehouse
              url: https://warehouse.example.com/winemall
              topics:
              - ORDERS
              active: true
            schema:
              $ref: "#/components/schemas/WebhookForm"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookSecret"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: Create a webhook endpoint
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 409 TOO_MANY_WEBHOOKS
      - 422 URL_NOT_ALLOWED
      x-roles:
      - ADMIN
  /api/webhooks/{id}:
    delete:
      description: |-
        The endpoint receives no further events.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointDelete
      parameters:
      - description: The webhook endpoint ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete a webhook endpoint
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    get:
      description: |-
        `needsAttention` is true if the endpoint has been failing for two hours or was disabled by a 410 response.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointFind
      parameters:
      - description: The webhook endpoint ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookEndpoint"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Retrieve a webhook endpoint
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        Set `active` to enable or disable the endpoint. Pending deliveries wait while it is disabled. Requires a login within the last five minutes (step-up authentication).

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`; 422 `URL_NOT_ALLOWED`.
      operationId: webhookEndpointChange
      parameters:
      - description: The webhook endpoint ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WebhookForm"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookEndpoint"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Update a webhook endpoint
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 404 NOT_FOUND
      - 422 URL_NOT_ALLOWED
      x-roles:
      - ADMIN
  /api/webhooks/{id}/deliveries:
    get:
      description: |-
        Returns the endpoint's deliveries, newest first.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointDeliveries
      parameters:
      - description: The webhook endpoint ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The delivery status to filter by.
        in: query
        name: status
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - PENDING
          - DELIVERED
          - FAILED
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfWebhookDelivery"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List webhook deliveries
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/webhooks/{id}/deliveries/{deliveryId}/resend:
    post:
      description: |-
        Returns the delivery, which is sent ahead of the queue.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointResend
      parameters:
      - description: The webhook endpoint ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: The delivery ID.
        in: path
        name: deliveryId
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookDelivery"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Resend a webhook delivery
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/webhooks/{id}/resend:
    post:
      description: |-
        Schedules all undelivered events for immediate delivery, and returns the endpoint.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointResendMissing
      parameters:
      - description: The webhook endpoint ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookEndpoint"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Retry all undelivered webhooks
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/webhooks/{id}/secret:
    post:
      description: |-
        Events are signed with both the new and the previous secret for 24 hours. A second rotation in that period revokes the oldest secret immediately and returns `endedEarlierSecret: true`. Requires a login within the last five minutes (step-up authentication).

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`.
      operationId: webhookEndpointReplaceSecret
      parameters:
      - description: The webhook endpoint ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookSecret"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Rotate a webhook signing secret
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/webhooks/{id}/tests:
    post:
      description: |-
        Returns the delivery, which is sent ahead of the queue.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointTest
      parameters:
      - description: The webhook endpoint ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookDelivery"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Send a test webhook
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/withdrawals:
    get:
      description: |-
        Lists all customers' returns, oldest first.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: withdrawalList
      parameters:
      - description: The return status to filter by.
        in: query
        name: status
        required: false
        schema:
          type: string
          default: REQUESTED
          enum:
          - REQUESTED
          - REFUNDED
          - ENDED
      - description: "True to list all returns not yet received, regardless of status,\
          \ including those refunded in advance."
        in: query
        name: awaited
        required: false
        schema:
          type: boolean
          default: false
      - description: "The zero-based page number, counted from `after` if given; defaults\
          \ to 0."
        in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - description: "The page size, at most 100; defaults to 20."
        in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - description: "The pagination cursor: the ID of the item after which the page\
          \ starts."
        in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - description: "Whether to count all items; defaults to true. If false, a long\
          \ list may stop counting 1,000 items after the start of the page, which\
          \ is much faster."
        in: query
        name: exactTotal
        required: false
        schema:
          type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfWithdrawal"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List returns
      tags:
      - Withdrawal
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/withdrawals/{id}:
    delete:
      description: |-
        Closes the return without a refund. Available to the order's customer and to staff. If staff cancel it, the customer is notified that it was declined, with no reason given.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOT_WITHDRAWABLE`.
      operationId: withdrawalEnd
      parameters:
      - description: The return ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Cancel a return
      tags:
      - Withdrawal
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 NOT_WITHDRAWABLE
      x-roles:
      - CUSTOMER
  /api/withdrawals/{id}/receipt:
    post:
      description: |-
        Records receipt and refunds the items less any `deduction`, unless they were refunded in advance. With a smaller `quantity`, the received units keep this ID and the remainder becomes a separate return.

        `reason` overrides the customer's reason, but cannot change who was at fault after an advance refund. After a change of mind, the remaining items may lose their coupon or free delivery, but never cost more than keeping more bottles would. If the shop was at fault, both benefits are kept.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `NOT_FOUND`; 409 `NOT_WITHDRAWABLE`.
      operationId: withdrawalReceive
      parameters:
      - description: The return ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WithdrawalReceipt"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Withdrawal"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Receive a return
      tags:
      - Withdrawal
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 NOT_FOUND
      - 409 NOT_WITHDRAWABLE
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/withdrawals/{id}/rejection:
    post:
      description: |-
        Closes the return without a refund. The customer sees `message` in an email and in the order timeline.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `NOT_FOUND`; 409 `NOT_WITHDRAWABLE`.
      operationId: withdrawalReject
      parameters:
      - description: The return ID.
        in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WithdrawalRejection"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Withdrawal"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Decline a return
      tags:
      - Withdrawal
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 NOT_FOUND
      - 409 NOT_WITHDRAWABLE
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
components:
  responses:
    Problem:
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: RFC 9457. Switch on `code`.
  schemas:
    AboutCustomer:
      type: object
      description: The payload of a customer event.
      properties:
        customerId:
          type: string
          format: uuid
          description: The customer ID.
      required:
      - customerId
    AboutInvoice:
      type: object
      description: The payload of an invoice event.
      properties:
        amount:
          type: integer
          format: int64
          description: "The total including VAT, in minor units of the shop's currency;\
            \ also positive for a credit note."
        corrects:
          type: string
          description: The number of the invoice that this document corrects or replaces.
        invoiceId:
          type: string
          format: uuid
          description: The document ID.
        kind:
          type: string
          description: The document type.
          enum:
          - INVOICE
          - CREDIT_NOTE
        number:
          type: string
          description: The invoice or credit note number.
        orderId:
          type: string
          format: uuid
          description: The order ID.
        orderNumber:
          type: string
          description: The order number shown to the customer.
      required:
      - amount
      - invoiceId
      - kind
      - number
      - orderId
      - orderNumber
    AboutMoney:
      type: object
      description: The payload of a payment or refund event.
      properties:
        amount:
          type: integer
          format: int64
          description: "The payment or refund amount, in minor units of the shop's\
            \ currency."
        orderId:
          type: string
          format: uuid
          description: The order ID.
        orderNumber:
          type: string
          description: The order number shown to the customer.
      required:
      - amount
      - orderId
      - orderNumber
    AboutOrder:
      type: object
      description: The payload of an order event.
      properties:
        orderId:
          type: string
          format: uuid
          description: The order ID.
        orderNumber:
          type: string
          description: The order number shown to the customer.
        reason:
          type: string
          description: The cancellation reason; present only for a cancellation.
          enum:
          - STOCK_OUT
          - PROMO_CODE_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_POS
      required:
      - orderId
      - orderNumber
    AboutTest:
      type: object
      description: The payload of a test event.
      properties:
        webhookId:
          type: string
          format: uuid
          description: The ID of the webhook endpoint under test.
      required:
      - webhookId
    Acceptance:
      type: object
      description: A request to accept a staff invitation.
      properties:
        token:
          type: string
          format: password
          description: The token from the emailed link.
      required:
      - token
    Account:
      type: object
      description: A customer account.
      properties:
        consenting:
          type: boolean
          description: Whether the customer has consented to marketing.
        email:
          type: string
          description: The customer's email address.
        groups:
          type: array
          description: The IDs of the customer's groups.
          items:
            type: string
            format: uuid
        id:
          type: string
          format: uuid
          description: The customer ID.
        name:
          type: string
          description: The customer's name.
        note:
          type: string
          description: The internal staff note.
        unclaimed:
          type: boolean
          description: Whether the customer has yet to claim an account that was created
            for them.
      required:
      - consenting
      - email
      - groups
      - id
      - name
      - unclaimed
    AccountBlock:
      type: object
      description: A block that prevents a customer from logging in.
      properties:
        at:
          type: string
          format: date-time
          description: When the account was blocked.
        by:
          type: string
          description: The name of the staff member who blocked it.
        reason:
          type: string
          description: Why it was blocked.
      required:
      - at
      - by
      - reason
    AccountClaim:
      type: object
      description: A request to claim an imported account.
      properties:
        locale:
          type: string
          description: The preferred language.
          enum:
          - ko
          - en
          - fr
        marketing:
          type: boolean
          description: Whether the customer consents to marketing; omit to keep an
            imported consent.
        name:
          type: string
          description: The customer's name.
          maxLength: 100
          minLength: 1
        password:
          type: string
          format: password
          description: The new password.
          maxLength: 128
          minLength: 10
        token:
          type: string
          format: password
          description: The token from the emailed link.
      required:
      - name
      - password
      - token
    AccountDeletionRequest:
      type: object
      description: A request to delete the current user's account.
      properties:
        password:
          type: string
          format: password
          description: The current password.
          maxLength: 128
          minLength: 1
      required:
      - password
    AccountToClaim:
      type: object
      description: An imported account that can be claimed.
      properties:
        email:
          type: string
          description: The email address.
        marketing:
          type: boolean
          description: Whether marketing consent was imported with the account.
        name:
          type: string
          description: The imported name.
      required:
      - email
      - marketing
      - name
    AccountToLink:
      type: object
      description: The credentials of the account to link to a login provider.
      properties:
        email:
          type: string
          description: The email address.
          maxLength: 254
          minLength: 1
        password:
          type: string
          format: password
          description: The current password.
          maxLength: 128
          minLength: 1
      required:
      - email
      - password
    Acknowledgement:
      type: object
      description: An operator's acknowledgement of a finding.
      properties:
        at:
          type: string
          format: date-time
          description: When the finding was acknowledged.
        by:
          type: string
          description: The operator's name and ID.
        reason:
          type: string
          description: Why the finding is acceptable.
      required:
      - at
      - by
      - reason
    Action:
      type: object
      description: An operator action on a dead letter.
      properties:
        at:
          type: string
          format: date-time
          description: When the action was performed.
        by:
          type: string
          description: The operator who performed the action.
        error:
          type: string
          description: Why the redrive failed.
        kind:
          type: string
          description: The action type.
          enum:
          - REDRIVE
          - DISCARD
        reason:
          type: string
          description: Why the operator discarded the message.
      required:
      - at
      - by
      - kind
    Address:
      type: object
      description: A delivery address.
      properties:
        country:
          type: string
          description: The ISO 3166-1 alpha-2 country code.
        line1:
          type: string
          description: The first address line.
        line2:
          type: string
          description: The second address line.
        phone:
          type: string
          description: The recipient's phone number.
        postalCode:
          type: string
          description: The postal code; empty if the address has none.
        recipient:
          type: string
          description: The recipient's name.
        town:
          type: string
          description: "The town or city; absent where it is part of the first line,\
            \ as in Korea."
      required:
      - country
      - line1
      - phone
      - postalCode
      - recipient
    AddressChange:
      type: object
      description: A request to update an order's delivery address.
      properties:
        address:
          $ref: "#/components/schemas/NewAddress"
          description: The new delivery address.
        note:
          type: string
          description: The delivery instructions; omit to remove them.
          maxLength: 200
          minLength: 0
      required:
      - address
    AddressQuery:
      type: object
      description: An address search request.
      properties:
        q:
          type: string
          description: The search text.
          maxLength: 80
          minLength: 1
          pattern: ^\s*\S
      required:
      - q
    AddressQuote:
      type: object
      description: "A delivery quote, with the destination and subtotal for which\
        \ it is valid."
      properties:
        country:
          type: string
          description: The destination's ISO 3166-1 alpha-2 code.
        postalCode:
          type: string
          description: The destination's postal code; empty if it has none.
        quote:
          $ref: "#/components/schemas/DeliveryQuote"
          description: The delivery quote.
        subtotal:
          type: integer
          format: int64
          description: "The order's subtotal, in minor units of the shop's currency."
      required:
      - country
      - postalCode
      - quote
      - subtotal
    AddressRules:
      type: object
      description: The shop's rules for delivery addresses.
      properties:
        countries:
          type: array
          description: The ISO 3166-1 alpha-2 codes of the countries that the shop
            delivers to.
          items:
            type: string
        optionalPostalCode:
          type: array
          description: The countries among `countries` whose postal code may be omitted.
          items:
            type: string
        searchIn:
          type: string
          description: "The country in which address search is available, if any."
        withoutPostalCode:
          type: array
          description: The countries that have no postal codes.
          items:
            type: string
      required:
      - countries
      - optionalPostalCode
      - withoutPostalCode
    AgeForm:
      type: object
      description: The age verification settings to save.
      properties:
        adultCheck:
          type: string
          description: "What requires age verification: nothing (`OFF`), ordering\
            \ (`ORDER`), or also viewing products, sales and coupon campaigns (`ACCESS`)."
          enum:
          - "OFF"
          - ORDER
          - ACCESS
      required:
      - adultCheck
    AgeRule:
      type: object
      description: The age verification settings.
      properties:
        adultCheck:
          type: string
          description: "What requires age verification: nothing (`OFF`), ordering\
            \ (`ORDER`), or also viewing products, sales and coupon campaigns (`ACCESS`)."
          enum:
          - "OFF"
          - ORDER
          - ACCESS
      required:
      - adultCheck
    AgreedConditions:
      type: object
      description: "The delivery, VAT and return conditions that apply to an order."
      properties:
        deliveryCost:
          type: integer
          format: int64
          description: "The delivery cost for one bottle in the order's zone, in minor\
            \ units of the shop's currency."
        deliveryFreeFrom:
          type: integer
          format: int64
          description: "The free delivery threshold, in minor units of the shop's\
            \ currency; absent if there is none."
        export:
          type: boolean
          description: True for a VAT-exempt export; otherwise absent.
        vatPercent:
          type: number
          description: "The destination's VAT rate, as a percentage; it can change\
            \ until the order is paid."
        withdrawalDays:
          type: integer
          format: int32
          description: "The return period, in days."
      required:
      - deliveryCost
      - withdrawalDays
    AllocationItem:
      type: object
      description: One wine in an allocation.
      properties:
        available:
          type: integer
          format: int32
          description: The units in stock for the sale; present only if stock is insufficient.
        cancellationMessage:
          type: string
          description: The merchant's cancellation message; present only after cancellation.
        leftover:
          $ref: "#/components/schemas/Leftover"
          description: The destination of the allocation's unclaimed units.
        price:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency; defaults\
            \ to the list price."
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases) in the sale.
        status:
          type: string
          description: "The allocation status. `ALLOTTING`: reserving stock. `SHORT`:\
            \ insufficient stock. `SCHEDULED`: offers not yet sent. `GRANTING`: filling\
            \ allocation requests. `KEPT`: leftover units await a staff decision.\
            \ `RETURNING`: releasing leftover units."
          enum:
          - ALLOTTING
          - SHORT
          - SCHEDULED
          - OPEN
          - GRANTING
          - KEPT
          - RETURNING
          - CLOSED
        totals:
          $ref: "#/components/schemas/AllocationTotals"
          description: The unit totals for this wine.
      required:
      - leftover
      - productId
      - quantity
      - status
    AllocationRequestView:
      type: object
      description: "An allocation request: a customer's request for additional units."
      properties:
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        granted:
          type: integer
          format: int32
          description: "The number of units granted, if any."
        id:
          type: string
          format: uuid
          description: The allocation request ID.
        orderId:
          type: string
          format: uuid
          description: "The ID of the order placed for the request, if any."
        quantity:
          type: integer
          format: int32
          description: The number of units requested.
        requestedAt:
          type: string
          format: date-time
          description: When the request was made.
        saleId:
          type: string
          format: uuid
          description: The sale ID.
      required:
      - customerId
      - id
      - quantity
      - requestedAt
      - saleId
    AllocationTotals:
      type: object
      description: "An allocation's totals, excluding ended orders."
      properties:
        customers:
          type: integer
          format: int32
          description: The number of customers on the list.
        free:
          type: integer
          format: int32
          description: "The units that staff can still grant; after the allocation\
            \ ends, the units not in any order."
        granted:
          type: integer
          format: int32
          description: The requested units that were granted.
        grantedManually:
          type: integer
          format: int32
          description: The units granted manually by staff.
        listed:
          type: integer
          format: int32
          description: The units offered as shares.
        paid:
          type: integer
          format: int32
          description: The units paid for.
        requested:
          type: integer
          format: int32
          description: The additional units requested.
        taken:
          type: integer
          format: int32
          description: The units ordered from shares.
      required:
      - customers
      - free
      - granted
      - grantedManually
      - listed
      - paid
      - requested
      - taken
    AllocationView:
      type: object
      description: The staff view of an allocation. Top-level wine fields describe
        the first item.
      properties:
        available:
          type: integer
          format: int32
          description: The units in stock for the sale; present only if stock is insufficient.
        endsAt:
          type: string
          format: date-time
          description: When the sale ends.
        id:
          type: string
          format: uuid
          description: The allocation ID.
        items:
          type: array
          description: The wines on offer.
          items:
            $ref: "#/components/schemas/AllocationItem"
        leftover:
          $ref: "#/components/schemas/Leftover"
          description: The destination of the allocation's unclaimed units.
        message:
          type: string
          description: The merchant's offer message.
        minimumBottles:
          type: integer
          format: int32
          description: "The minimum order size in bottles, if any."
        name:
          type: string
          description: The allocation name.
        paymentMethods:
          type: array
          description: The accepted payment methods; defaults to the shop's methods.
          items:
            $ref: "#/components/schemas/OfferedMethod"
        price:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency; defaults\
            \ to the list price."
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases) in the sale.
        startsAt:
          type: string
          format: date-time
          description: When the sale is scheduled to start.
        status:
          type: string
          description: "The allocation status. `ALLOTTING`: reserving stock. `SHORT`:\
            \ insufficient stock. `SCHEDULED`: offers not yet sent. `GRANTING`: filling\
            \ allocation requests. `KEPT`: leftover units await a staff decision.\
            \ `RETURNING`: releasing leftover units."
          enum:
          - ALLOTTING
          - SHORT
          - SCHEDULED
          - OPEN
          - GRANTING
          - KEPT
          - RETURNING
          - CLOSED
        totals:
          $ref: "#/components/schemas/AllocationTotals"
          description: The unit totals; absent in list responses.
      required:
      - endsAt
      - id
      - leftover
      - name
      - productId
      - quantity
      - startsAt
      - status
    AnnouncementDraft:
      type: object
      description: The content and audience of an announcement about either a sale
        or products.
      properties:
        groupId:
          type: string
          format: uuid
          description: The ID of the recipient customer group; absent for all customers.
        message:
          $ref: "#/components/schemas/AnnouncementMessage"
          description: "The message text, by language code."
        productIds:
          type: array
          description: The IDs of the catalogue products to announce.
          items:
            type: string
            format: uuid
          maxItems: 6
          minItems: 0
          x-nullable: true
        saleId:
          type: string
          format: uuid
          description: The ID of the release or allocation to announce.
        subject:
          $ref: "#/components/schemas/AnnouncementSubject"
          description: "The email subject, by language code."
      required:
      - message
      - subject
    AnnouncementEstimate:
      type: object
      description: The estimated audience and sending time of an announcement.
      properties:
        lastAt:
          type: string
          format: date-time
          description: When the last email would be sent.
        late:
          type: boolean
          description: Whether the last email would be sent after the release opens.
        opensAt:
          type: string
          format: date-time
          description: When the announced release opens; present only for a release.
        perSecond:
          type: number
          format: double
          description: "The sending rate, in emails per second."
        recipients:
          type: integer
          format: int32
          description: The number of customers who would receive it now.
        seconds:
          type: integer
          format: int64
          description: "The sending duration at that rate, in seconds."
        skipped:
          type: integer
          format: int32
          description: The number of customers excluded for lack of marketing consent
            or a suppressed address.
      required:
      - lastAt
      - late
      - perSecond
      - recipients
      - seconds
      - skipped
    AnnouncementMessage:
      type: object
      description: An announcement's message in each language.
      properties:
        en:
          type: string
          description: The message in English.
          maxLength: 2000
          minLength: 0
        ko:
          type: string
          description: The message in Korean.
          maxLength: 2000
          minLength: 0
    AnnouncementSending:
      type: object
      description: A request to send or schedule an announcement.
      properties:
        sendAt:
          type: string
          format: date-time
          description: The send time; omit to send immediately.
    AnnouncementSubject:
      type: object
      description: An announcement's subject in each language.
      properties:
        en:
          type: string
          description: The subject in English.
          maxLength: 100
          minLength: 0
        ko:
          type: string
          description: The subject in Korean.
          maxLength: 100
          minLength: 0
    AnnouncementView:
      type: object
      description: A marketing announcement and its sending progress.
      properties:
        changedBy:
          type: string
          description: "The staff member who last saved, scheduled or stopped the\
            \ announcement."
        groupId:
          type: string
          format: uuid
          description: The ID of the recipient customer group; absent for all customers.
        id:
          type: string
          format: uuid
          description: The announcement ID.
        message:
          $ref: "#/components/schemas/AnnouncementMessage"
          description: "The message text, by language code."
        productIds:
          type: array
          description: The IDs of the catalogue products to announce.
          items:
            type: string
            format: uuid
          maxItems: 6
          minItems: 0
        recipients:
          type: integer
          format: int32
          description: The number of customers for whom an email has been created
            so far.
        saleId:
          type: string
          format: uuid
          description: The ID of the release or allocation to announce.
        sendAt:
          type: string
          format: date-time
          description: The scheduled send time; absent for a draft.
        sent:
          type: integer
          format: int32
          description: The number of emails sent.
        status:
          type: string
          description: The announcement status.
          enum:
          - DRAFT
          - SCHEDULED
          - SENDING
          - SENT
          - STOPPED
        stopReason:
          type: string
          description: "Why sending stopped, if it did."
          enum:
          - STAFF
          - NOTHING_TO_ANNOUNCE
        subject:
          $ref: "#/components/schemas/AnnouncementSubject"
          description: "The email subject, by language code."
        waiting:
          type: integer
          format: int32
          description: The number of emails not yet sent.
      required:
      - changedBy
      - id
      - message
      - recipients
      - sent
      - status
      - subject
      - waiting
    ApiKey:
      type: object
      description: An API key's metadata. The secret itself is not stored.
      properties:
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        createdBy:
          type: string
          description: The name of the administrator who created the key.
        expiresAt:
          type: string
          format: date-time
          description: The expiry time; absent if the key does not expire.
        id:
          type: string
          format: uuid
          description: The API key ID.
        lastUsedAt:
          type: string
          format: date-time
          description: "When the key was last used, accurate to a minute."
        name:
          type: string
          description: The display name.
        revokedAt:
          type: string
          format: date-time
          description: When the key was revoked.
        revokedBy:
          type: string
          description: Who revoked the key.
        roles:
          type: array
          description: The granted roles.
          items:
            type: string
            enum:
            - CUSTOMER
            - CELLAR
            - SUPPORT
            - ACCOUNTING
            - ADMIN
      required:
      - createdAt
      - createdBy
      - id
      - name
      - roles
    Attempt:
      type: object
      description: An entry attempt that did not result in an order.
      properties:
        at:
          type: string
          format: date-time
          description: The time of the attempt.
        lastSoldAt:
          type: string
          format: date-time
          description: When the last unit before this attempt was sold; `SOLD_OUT`
            only.
        position:
          type: integer
          format: int32
          description: "The current waitlist position, or the final position if the\
            \ customer was not served."
        result:
          type: string
          description: "The outcome. `LEFT` means that the customer left the waitlist,\
            \ and `NOT_SERVED` that the waitlist ended or too few units could become\
            \ available."
          enum:
          - WAITLISTED
          - LEFT
          - NOT_SERVED
          - SOLD_OUT
          - ALREADY_ENTERED
          - INELIGIBLE
          - SALE_NOT_OPEN
          - SALE_CLOSED
          - LOT_ENTERED
          - LOT_WITHDRAWN
          - LOT_EXCLUDED
      required:
      - at
      - result
    AuditView:
      type: object
      description: A comparison of a release's stock in Redis and in the database.
        Top-level counts come from the database.
      properties:
        database:
          $ref: "#/components/schemas/Side"
          description: "The counts in the database, which is the source of truth."
        drift:
          type: integer
          format: int64
          description: "The difference between Redis and the database, in units; 0\
            \ when they are consistent."
        free:
          type: integer
          format: int64
          description: The units available.
        held:
          type: integer
          format: int64
          description: The units reserved for unpaid orders.
        quantity:
          type: integer
          format: int64
          description: The number of units (bottles or cases) in the sale.
        redis:
          $ref: "#/components/schemas/Side"
          description: The counts in Redis.
        sold:
          type: integer
          format: int64
          description: The units sold.
        withdrawn:
          type: integer
          format: int64
          description: The units withdrawn from the release.
      required:
      - database
      - drift
      - free
      - held
      - quantity
      - redis
      - sold
      - withdrawn
    BallotForm:
      type: object
      description: A ballot's schedule and rules.
      properties:
        drawAt:
          type: string
          format: date-time
          description: The scheduled time of the draw.
        entriesUntil:
          type: string
          format: date-time
          description: The entry deadline.
        listClosesAt:
          type: string
          format: date-time
          description: When the entry list closes; defaults to `entriesUntil`.
        usesBeacon:
          type: boolean
          description: Whether the draw uses the public randomness beacon; defaults
            to true if the shop has one configured.
        winsMax:
          type: integer
          format: int32
          description: The maximum number of wines that one customer can win; absent
            for no limit.
          maximum: 12
          minimum: 1
      required:
      - drawAt
      - entriesUntil
    BallotView:
      type: object
      description: A ballot's rules and progress.
      properties:
        beacon:
          $ref: "#/components/schemas/Round"
          description: The randomness beacon round for the draw; absent if the draw
            uses only the shop's secret.
        drawAt:
          type: string
          format: date-time
          description: The scheduled time of the draw.
        entries:
          type: integer
          format: int32
          description: "The number of entries, excluding withdrawn ones."
        entriesUntil:
          type: string
          format: date-time
          description: The entry deadline.
        exclusionsUntil:
          type: string
          format: date-time
          description: The deadline for staff to exclude entries.
        listClosedAt:
          type: string
          format: date-time
          description: When the entry list was closed.
        listClosesAt:
          type: string
          format: date-time
          description: When the entry list is scheduled to close.
        listHash:
          type: string
          description: The hash of the entry list's last line; absent until the list
            is published.
        listReceipt:
          type: string
          description: A compact JWS of `listHash`; present once the list is published.
        stage:
          type: string
          description: "The current stage. `REVIEW`: entries have closed. `LISTED`:\
            \ the entry list is published. `DRAWN`: the result is published and the\
            \ winners have orders."
          enum:
          - PLANNED
          - ENTERING
          - REVIEW
          - LISTED
          - AWAITING_BEACON
          - DRAWING
          - DRAWN
        winsMax:
          type: integer
          format: int32
          description: The maximum number of wines that one customer can win; absent
            for no limit.
      required:
      - drawAt
      - entries
      - entriesUntil
      - exclusionsUntil
      - listClosesAt
      - stage
    BankAccount:
      type: object
      description: "The merchant's bank account for transfers, as shown to customers."
      properties:
        bank:
          type: string
          description: The bank name.
        holder:
          type: string
          description: The account holder.
        number:
          type: string
          description: The account number or IBAN.
      required:
      - bank
      - holder
      - number
    BankAccountForm:
      type: object
      description: The bank account that receives transfers.
      properties:
        bank:
          type: string
          description: The bank name.
          maxLength: 100
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
        holder:
          type: string
          description: The account holder's name.
          maxLength: 100
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
        number:
          type: string
          description: The IBAN or account number.
          maxLength: 100
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
      required:
      - bank
      - holder
      - number
    BankTransferView:
      type: object
      description: A transfer imported from a bank statement.
      properties:
        amount:
          type: integer
          format: int64
          description: "The amount, in minor units of `currency`; negative if the\
            \ bank reversed a credit."
        bookedOn:
          type: string
          format: date
          description: The bank's booking date.
        currency:
          type: string
          description: The ISO 4217 currency code.
        customerId:
          type: string
          format: uuid
          description: The matched order's customer ID.
        decidedAt:
          type: string
          format: date-time
          description: When the transfer was recorded or dismissed.
        decidedBy:
          type: string
          description: The staff member who recorded or dismissed the transfer.
        decimalAmount:
          type: string
          description: "The amount in major units, for clients that do not know the\
            \ currency."
        effect:
          type: string
          description: The effect of recording the transfer. `PAYS` means that it
            settles the order exactly.
          enum:
          - PAYS
          - TOO_LITTLE
          - TOO_MUCH
          - ALREADY_PAID
          - TOO_LATE
          - POSSIBLE_DUPLICATE
          - REVERSED
          - TEXTS_DIFFER
          - OWN_UPLOAD
        exactMatch:
          type: boolean
          description: Whether the transfer references its order and equals the outstanding
            balance.
        id:
          type: string
          format: uuid
          description: The transfer ID.
        matchedBy:
          type: string
          description: How the transfer was matched to the order.
          enum:
          - REFERENCE
          - ORDER_NUMBER
          - NAME_AND_AMOUNT
          - STAFF
        missing:
          type: integer
          format: int64
          description: "The order's outstanding balance before this transfer, in minor\
            \ units of the shop's currency."
        notCountedReason:
          type: string
          description: Why the transfer cannot be recorded. `BATCH` is a batch booking
            whose individual amounts are missing or do not add up.
          enum:
          - OTHER_ACCOUNT
          - REVERSAL
          - OTHER_CURRENCY
          - BATCH
        orderId:
          type: string
          format: uuid
          description: The matched order's ID.
        ownOrder:
          type: boolean
          description: Whether separation of duties requires another staff member
            to handle the transfer.
        payer:
          type: string
          description: The payer's name.
        remittance:
          type: string
          description: The remittance information.
        secondText:
          type: string
          description: "The payer and remittance information in a later file, if they\
            \ differ and lead to an order."
        secondUploadedBy:
          type: string
          description: The staff member who uploaded that later file.
        state:
          type: string
          description: The reconciliation status.
          enum:
          - MATCHED
          - UNMATCHED
          - NOT_COUNTED
          - RECORDED
          - DISMISSED
        uploadedAt:
          type: string
          format: date-time
          description: When the statement was uploaded.
        uploadedBy:
          type: string
          description: The staff member who uploaded the statement.
        wholeAmount:
          type: integer
          format: int64
          description: "The booked amount, in minor units of `currency`, if `amount`\
            \ is only this order's part of it."
      required:
      - amount
      - bookedOn
      - currency
      - decimalAmount
      - exactMatch
      - id
      - ownOrder
      - payer
      - remittance
      - state
      - uploadedAt
      - uploadedBy
    BillingAddress:
      type: object
      description: "The billing address on an order's invoices. Tax and registration\
        \ numbers are not validated, because no validator covers every valid format."
      properties:
        businessNumber:
          type: string
          description: "The company registration number, such as a SIREN."
          maxLength: 30
          minLength: 0
        company:
          type: string
          description: The company name.
          maxLength: 100
          minLength: 0
        country:
          type: string
          description: The ISO 3166-1 alpha-2 country code.
          pattern: "^(?:[A-Z]{2})$"
        line1:
          type: string
          description: The first address line.
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        line2:
          type: string
          description: The second address line.
          maxLength: 200
          minLength: 0
        name:
          type: string
          description: The person's name.
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        postalCode:
          type: string
          description: The postal code.
          maxLength: 20
          minLength: 0
        town:
          type: string
          description: "The town or city; absent where it is part of the first line,\
            \ as in Korea."
          maxLength: 100
          minLength: 0
        vatNumber:
          type: string
          description: "The company's VAT number; printed on the invoice, with no\
            \ effect on the VAT charged."
          maxLength: 30
          minLength: 0
      required:
      - country
      - line1
      - name
    BlockReason:
      type: object
      description: A request to block an account.
      properties:
        reason:
          type: string
          description: Why the account is blocked.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    Bottles:
      type: object
      description: A request to return units of one wine.
      properties:
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units to return.
          maximum: 999
          minimum: 1
        reason:
          type: string
          description: The return reason; defaults to `CHANGED_MIND`.
          enum:
          - CHANGED_MIND
          - DAMAGED
          - FAULTY
          - WRONG_WINE
      required:
      - productId
      - quantity
    BoughtLine:
      type: object
      description: A line item as originally paid for.
      properties:
        name:
          type: string
          description: The product title in English.
        nameFr:
          type: string
          description: The product title in French.
        nameKo:
          type: string
          description: The product title in Korean.
        packSize:
          type: integer
          format: int32
          description: The number of bottles per unit; absent for single bottles.
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units paid for.
        refunded:
          type: integer
          format: int32
          description: The number of units since cancelled or refunded.
        unitPrice:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency."
      required:
      - productId
      - quantity
      - refunded
      - unitPrice
    Box:
      type: object
      description: The other orders in a box (a combined shipment).
      properties:
        apart:
          type: array
          description: "The orders that are unpaid, on hold or were shipped separately."
          items:
            $ref: "#/components/schemas/OrderView"
        full:
          type: boolean
          description: "Whether the box has reached its order limit, counting ended\
            \ orders."
        together:
          type: array
          description: The orders that ship in the same parcel.
          items:
            $ref: "#/components/schemas/OrderView"
      required:
      - apart
      - full
      - together
    BoxChoice:
      type: object
      description: A request to ship an order together with a paid order.
      properties:
        orderId:
          type: string
          format: uuid
          description: The paid order's ID.
      required:
      - orderId
    Branding:
      type: object
      description: The branding settings.
      properties:
        accent:
          type: string
          description: "The brand colour, as lowercase `#rrggbb`; absent for the default\
            \ colour."
        intro:
          $ref: "#/components/schemas/LocalizedText"
          description: The home page introduction.
        logo:
          type: string
          description: The file name of the uploaded logo.
        name:
          type: string
          description: "The shop's display name, which may differ from the seller's\
            \ legal name."
        picture:
          type: string
          description: The file name of the uploaded home page image.
      required:
      - name
    BrandingForm:
      type: object
      description: The branding settings to save.
      properties:
        accent:
          type: string
          description: "The accent colour in hexadecimal, such as `#7b1e3a`."
          pattern: "^(?:#[0-9a-fA-F]{6})$"
        intro:
          $ref: "#/components/schemas/ShortText"
          description: The introduction on the home page.
        logo:
          type: string
          description: "The logo's image name, from `POST /api/settings/pictures`."
          maxLength: 80
          minLength: 0
        name:
          type: string
          description: The shop name.
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
        picture:
          type: string
          description: "The home page's image name, from `POST /api/settings/pictures`."
          maxLength: 80
          minLength: 0
      required:
      - name
    Campaign:
      type: object
      description: A coupon campaign.
      properties:
        closedAt:
          type: string
          format: date-time
          description: When staff ended the campaign early; otherwise absent.
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        discount:
          $ref: "#/components/schemas/Discount"
          description: The discount that a coupon gives.
        id:
          type: string
          format: uuid
          description: The campaign ID.
        lotteryHash:
          type: string
          description: "The hash of the lottery secret, which orders the claims made\
            \ in the last second before `validFrom`."
        minimumSubtotal:
          type: integer
          format: int64
          description: "The minimum order subtotal, in minor units of the shop's currency."
        name:
          type: string
          description: The campaign name.
        quantity:
          type: integer
          format: int32
          description: The number of coupons issued so far.
        remaining:
          type: integer
          format: int64
          description: The number of coupons that can be claimed immediately.
        validFrom:
          type: string
          format: date-time
          description: The start of the validity period; absent if valid immediately.
        validUntil:
          type: string
          format: date-time
          description: The end of the validity period.
        waiting:
          type: integer
          format: int64
          description: The number of customers on the waitlist.
      required:
      - createdAt
      - discount
      - id
      - minimumSubtotal
      - name
      - quantity
      - remaining
      - validUntil
      - waiting
    Cancellation:
      type: object
      description: A request to cancel all or part of an order.
      properties:
        lines:
          type: array
          description: The items to cancel; omit to cancel the whole order.
          items:
            $ref: "#/components/schemas/RequestedLine"
          maxItems: 20
          minItems: 1
          x-nullable: true
        message:
          type: string
          description: "A message from staff, shown to the customer on the order page\
            \ and in the email."
          maxLength: 500
          minLength: 0
        reason:
          type: string
          description: "An internal note, visible only to staff."
          maxLength: 500
          minLength: 0
    ChangeEmail:
      type: object
      description: A request to change the email address.
      properties:
        email:
          type: string
          format: email
          description: The new email address.
          maxLength: 254
        password:
          type: string
          format: password
          description: The current password; omitted by a passwordless user with an
            unconfirmed address.
          maxLength: 128
          minLength: 1
      required:
      - email
    ChangedCell:
      type: object
      description: A field changed by an import.
      properties:
        field:
          type: string
          description: The field name.
        from:
          type: string
          description: The old value; absent if empty.
        to:
          type: string
          description: The new value; absent if empty.
      required:
      - field
    ChangedOrder:
      type: object
      description: The current state of a changed order.
      properties:
        order:
          $ref: "#/components/schemas/OrderView"
          description: The order details.
        payment:
          $ref: "#/components/schemas/ChangedPayment"
          description: "The order's payment, for the `SUPPORT` and `ACCOUNTING` roles\
            \ only; absent before the first payment attempt."
        refunds:
          type: array
          description: The order's refunds.
          items:
            $ref: "#/components/schemas/RefundView"
      required:
      - order
      - refunds
    ChangedOrders:
      type: object
      description: A page of the order change feed.
      properties:
        changes:
          type: array
          description: The changed orders.
          items:
            $ref: "#/components/schemas/ChangedOrder"
        cursor:
          type: string
          description: The cursor to send in the next request.
        hasMore:
          type: boolean
          description: Whether more changes can be fetched immediately.
      required:
      - changes
      - cursor
      - hasMore
    ChangedPayment:
      type: object
      description: A payment in the order change feed.
      properties:
        amount:
          type: integer
          format: int64
          description: "The payment amount, in minor units of the shop's currency."
        capturedAt:
          type: string
          format: date-time
          description: When the payment was captured.
        reference:
          type: string
          description: The provider's payment ID.
        status:
          type: string
          description: The payment status.
          enum:
          - AUTHORIZING
          - FAILED
          - AUTHORIZED
          - CAPTURING
          - CAPTURED
          - RETURNING
          - RETURNED
        test:
          type: boolean
          description: Whether this is a test payment.
      required:
      - amount
      - status
      - test
    ChangedProduct:
      type: object
      description: An updated product.
      properties:
        abv:
          type:
          - number
          - "null"
          description: "The alcohol by volume, in percent."
        advertised:
          type: boolean
          description: Whether the product is being advertised; false while advertising
            is suspended.
        allergens:
          type:
          - string
          - "null"
          description: The allergen statement from the label.
        allergensFr:
          type:
          - string
          - "null"
          description: The `allergens` in French.
        allergensKo:
          type:
          - string
          - "null"
          description: The `allergens` in Korean.
        available:
          type: integer
          format: int32
          description: The number of units that can be ordered now.
        barcode:
          type:
          - string
          - "null"
          description: The barcode (GTIN) of the bottle or case; vintages may share
            one.
        bottleMl:
          type: integer
          format: int32
          description: "The bottle size, in millilitres; 750 for a new product by\
            \ default."
        carbohydrate:
          type:
          - number
          - "null"
          description: "The carbohydrate per 100 ml, in grams."
        country:
          type: string
          description: The country of origin.
        description:
          type:
          - string
          - "null"
          description: The product description.
        descriptionFr:
          type:
          - string
          - "null"
          description: The `description` in French.
        descriptionKo:
          type:
          - string
          - "null"
          description: The `description` in Korean.
        energyKcal:
          type:
          - integer
          - "null"
          format: int32
          description: "The energy per 100 ml, in kilocalories."
        energyKj:
          type:
          - integer
          - "null"
          format: int32
          description: "The energy per 100 ml, in kilojoules."
        featured:
          type: boolean
          description: Whether the product is listed first on the home page.
        forSale:
          type: boolean
          description: Whether the product is published and accepts catalogue orders.
        grapes:
          type: array
          description: The grape varieties; empty if unknown. Requests may send a
            single name instead of a list.
          items:
            type: string
        id:
          type: string
          format: uuid
          description: The product ID.
        ingredients:
          type:
          - string
          - "null"
          description: The ingredient list.
        ingredientsFr:
          type:
          - string
          - "null"
          description: The `ingredients` in French.
        ingredientsKo:
          type:
          - string
          - "null"
          description: The `ingredients` in Korean.
        localized:
          $ref: "#/components/schemas/Localized"
          description: "The translated country, region, grapes, food pairings and\
            \ critics."
        lwin:
          type:
          - string
          - "null"
          description: "The Liv-ex Wine Identification Number (LWIN), with 7, 11,\
            \ 16 or 18 digits."
        name:
          type: string
          description: The wine name.
        nameFr:
          type:
          - string
          - "null"
          description: The `name` in French.
        nameKo:
          type:
          - string
          - "null"
          description: The `name` in Korean.
        nonVintage:
          type: boolean
          description: Whether the wine is a blend of several years.
        openOrders:
          type: array
          description: "The IDs of the oldest 1,000 unpaid, backordered or unshipped\
            \ orders; present only if the product was taken off sale. These orders\
            \ are not cancelled."
          items:
            type: string
            format: uuid
        packSize:
          type: integer
          format: int32
          description: The number of bottles sold as one unit; 1 for a new product
            by default.
        pairings:
          type: array
          description: The food pairings.
          items:
            type: string
        photo:
          type:
          - string
          - "null"
          description: The URL of the main photo.
        photos:
          type: array
          description: "The URLs of all photos, starting with `photo`."
          items:
            type: string
        price:
          type: integer
          format: int64
          description: "The price of one bottle or pack, in minor units of the shop's\
            \ currency."
        priceBefore:
          type:
          - integer
          - "null"
          format: int64
          description: "The lowest price in the weeks before a recent price cut, in\
            \ minor units of the shop's currency."
        producer:
          type: string
          description: The producer name.
        producerFr:
          type:
          - string
          - "null"
          description: The `producer` in French.
        producerKo:
          type:
          - string
          - "null"
          description: The `producer` in Korean.
        region:
          type: string
          description: "The region, with its parts separated by commas; empty if unknown."
        scores:
          type: array
          description: The critic scores.
          items:
            $ref: "#/components/schemas/Score"
        sku:
          type:
          - string
          - "null"
          description: The merchant's unique stock keeping unit (SKU).
        status:
          type: string
          description: The publication status; `PUBLISHED` for a new product by default.
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        sugars:
          type:
          - number
          - "null"
          description: "The sugars per 100 ml, in grams."
        tastingNote:
          type:
          - string
          - "null"
          description: The tasting note.
        tastingNoteFr:
          type:
          - string
          - "null"
          description: The `tastingNote` in French.
        tastingNoteKo:
          type:
          - string
          - "null"
          description: The `tastingNote` in Korean.
        title:
          type: string
          description: "The display title: producer, name, vintage, and the size unless\
            \ it is one 750 ml bottle."
        titleFr:
          type: string
          description: The `title` in French.
        titleKo:
          type: string
          description: The `title` in Korean.
        type:
          type: string
          description: The wine type.
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
        vintage:
          type:
          - integer
          - "null"
          format: int32
          description: The vintage year.
        waiting:
          type: integer
          format: int32
          description: The number of backorders.
      required:
      - abv
      - advertised
      - allergens
      - allergensKo
      - available
      - barcode
      - bottleMl
      - carbohydrate
      - country
      - description
      - descriptionKo
      - energyKcal
      - energyKj
      - featured
      - forSale
      - grapes
      - id
      - ingredients
      - ingredientsKo
      - localized
      - lwin
      - name
      - nameKo
      - nonVintage
      - packSize
      - pairings
      - photo
      - photos
      - price
      - priceBefore
      - producer
      - producerKo
      - region
      - scores
      - sku
      - status
      - sugars
      - tastingNote
      - tastingNoteKo
      - title
      - titleKo
      - type
      - vintage
      - waiting
    Check:
      type: object
      description: The result of checking one audit rule.
      properties:
        detail:
          type: string
          description: "The first violations, or why the check could not run; empty\
            \ if it passed."
        holds:
          type: boolean
          description: Whether the check passed.
        name:
          type: string
          description: The rule's title in English.
        offenders:
          $ref: "#/components/schemas/Offenders"
          description: The violations; absent if the check passed or could not run.
        ruleId:
          type: string
          description: "The rule ID; not an enum, because later versions add rules."
        title:
          $ref: "#/components/schemas/LocalizedText"
          description: The rule's title in each language. The wording may change between
            versions.
      required:
      - detail
      - holds
      - name
      - ruleId
      - title
    CheckedList:
      type: object
      description: The validation result for an allocation list.
      properties:
        rows:
          type: array
          description: "The rows, each with its customer or error."
          items:
            $ref: "#/components/schemas/CheckedRow"
      required:
      - rows
    CheckedRow:
      type: object
      description: A validated row of an allocation list.
      properties:
        customerId:
          type: string
          format: uuid
          description: The matched customer's ID.
        email:
          type: string
          description: The customer's email address.
        error:
          type: string
          description: The validation error; absent if the row is valid.
          enum:
          - NO_ADDRESS
          - NO_USER
          - NOT_CONFIRMED
          - REPEATED
          - NO_QUANTITY
        name:
          type: string
          description: The matched customer's name.
        quantities:
          type: array
          description: "The units of each wine, in sale item order."
          items:
            type: integer
            format: int32
        quantity:
          type: integer
          format: int32
          description: The units of the first wine.
        row:
          type: integer
          format: int32
          description: "The row number, starting at 1."
      required:
      - email
      - row
    Checklist:
      type: object
      description: The shop's launch checklist.
      properties:
        gaps:
          type: array
          description: The setup steps that are still incomplete.
          items:
            type: string
            enum:
            - SELLER
            - SHOP_NAME
            - REGION
            - WITHDRAWAL_DAYS
            - FULFILMENT
            - TERMS
            - PRIVACY
            - NOTICES
            - AGE_CHECK
            - PAYMENT_METHODS
            - TRIAL_ORDER
        invoicing:
          type: string
          description: The invoicing status. `UNDECIDED` means that invoices are usual
            in the shop's country and the merchant has not saved a choice. `SIREN_MISSING`
            means that a French shop issues invoices without its SIREN.
          enum:
          - UNDECIDED
          - "OFF"
          - SIREN_MISSING
          - "ON"
        missingNotices:
          type: array
          description: The prescribed notices whose official text or artwork is missing.
          items:
            type: string
            enum:
            - LEGAL_GUARANTEE
            - SALE_TO_MINORS
            - HEALTH_WARNING
        missingParticulars:
          type: array
          description: "The legally required business details that are missing, by\
            \ field name."
          items:
            type: string
        settings:
          $ref: "#/components/schemas/ShopSettings"
          description: The current shop settings.
        trialOrder:
          $ref: "#/components/schemas/TrialOrder"
          description: "The most recent order, if any."
        withdrawalDaysMin:
          type: integer
          format: int32
          description: "The statutory minimum return period, in days."
      required:
      - gaps
      - invoicing
      - missingNotices
      - missingParticulars
      - settings
      - withdrawalDaysMin
    CheckoutOptions:
      type: object
      description: The checkout options for a new order.
      properties:
        methods:
          type: array
          description: The payment methods available to the caller.
          items:
            $ref: "#/components/schemas/OrderPaymentMethod"
        stores:
          type: array
          description: The stores that accept pick-up orders.
          items:
            $ref: "#/components/schemas/Store"
      required:
      - methods
      - stores
    Choice:
      type: object
      description: A facet value. The filter accepts its name in any language; vintages
        and sizes are the same in all languages.
      properties:
        en:
          type: string
          description: The name in English.
        fr:
          type: string
          description: The name in French.
        ko:
          type: string
          description: The name in Korean.
        wines:
          type: integer
          format: int32
          description: The number of matching products.
      required:
      - en
      - ko
      - wines
    Choices:
      type: object
      description: The values of a search facet that have matching products.
      properties:
        content:
          type: array
          description: The facet values.
          items:
            $ref: "#/components/schemas/Choice"
        total:
          type: integer
          format: int32
          description: "The total number of values, including those omitted from `content`."
      required:
      - content
      - total
    ChosenRepair:
      type: object
      description: A request to run a previewed repair.
      properties:
        name:
          type: string
          description: The repair name.
          pattern: "^(?:[A-Z_]{1,50})$"
        service:
          type: string
          description: The service that offers the repair.
          maxLength: 50
          minLength: 1
          pattern: ^\s*\S
        version:
          type: string
          description: The version from the preview.
          pattern: "^(?:[0-9a-f]{16})$"
      required:
      - name
      - service
      - version
    ClaimLinkRequest:
      type: object
      description: "A request for a link to claim an imported account, by either email\
        \ address or customer ID."
      properties:
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        email:
          type: string
          format: email
          description: The email address.
          maxLength: 254
    ClaimResponse:
      type: object
      description: The result of a coupon claim.
      properties:
        couponCode:
          type: string
          description: The coupon code; absent while on the waitlist.
        outcome:
          type: string
          description: Whether the customer received a coupon or joined the waitlist.
          enum:
          - ASSIGNED
          - WAITLISTED
        position:
          type: integer
          format: int64
          description: "The waitlist position, starting at 1."
      required:
      - outcome
    ClaimToken:
      type: object
      description: A request to look up an imported account by its claim token.
      properties:
        token:
          type: string
          format: password
          description: The token from the emailed link.
      required:
      - token
    ClockOffset:
      type: object
      description: A database server's clock skew.
      properties:
        aheadMillis:
          type: integer
          format: int64
          description: "How far the server's clock is ahead, in milliseconds; negative\
            \ if it is behind."
        server:
          type: string
          description: "The server: `PostgreSQL` or `Redis`."
      required:
      - aheadMillis
      - server
    CloseCampaign:
      type: object
      description: A request to end a campaign early.
      properties:
        reason:
          type: string
          description: Why the campaign is ended.
          maxLength: 500
          minLength: 1
          pattern: "^(?:\\P{Cc}*)$"
        revoke:
          type: boolean
          description: Whether to also invalidate unused coupons.
      required:
      - reason
    Code:
      type: object
      description: A request to confirm two-factor authentication.
      properties:
        code:
          type: string
          format: password
          description: The TOTP code from the authenticator app.
      required:
      - code
    ColumnReading:
      type: object
      description: How one field of a product import is parsed.
      properties:
        field:
          type: string
          description: The field name.
        highest:
          type: string
          description: "The highest parsed value, in the export format; absent for\
            \ text fields."
        lowest:
          type: string
          description: "The lowest parsed value, in the export format; absent for\
            \ text fields."
        questions:
          type: array
          description: "The questions about ambiguous values: unanswered first, then\
            \ by affected rows."
          items:
            $ref: "#/components/schemas/ReadingQuestion"
        title:
          type: string
          description: The column header; empty if there is none.
      required:
      - field
      - questions
      - title
    CompletedDrafts:
      type: object
      description: The result of completing import drafts.
      properties:
        created:
          type: integer
          format: int32
          description: The number of drafts that became products.
        duplicates:
          type: integer
          format: int32
          description: The number of drafts left unchanged because the product already
            exists.
        incomplete:
          type: integer
          format: int32
          description: The number of drafts that still have missing fields.
      required:
      - created
      - duplicates
      - incomplete
    Confirmation:
      type: object
      description: A request to confirm an email address.
      properties:
        token:
          type: string
          format: password
          description: The token from the emailed link.
      required:
      - token
    ConsentStatement:
      type: object
      description: The merchant's statement about imported marketing consents that
        have no date.
      properties:
        at:
          type: string
          format: date-time
          description: When the statement was made.
        by:
          type: string
          description: The name of the administrator who made the statement.
        givenUntil:
          type: string
          format: date
          description: The last day on which a consent was collected; used as the
            date of each.
        givenWhere:
          type: string
          description: "Where the consents were collected, such as \"the checkout\
            \ of our earlier shop\"."
      required:
      - at
      - by
      - givenUntil
      - givenWhere
    Contact:
      type: object
      description: The contact details of a customer whose account was deleted.
      properties:
        email:
          type: string
          description: The email address.
        locale:
          type: string
          description: "A language code, such as `ko` or `en`."
        name:
          type: string
          description: The customer's name.
      required:
      - email
      - locale
      - name
    ContentForm:
      type: object
      description: The content pages to publish.
      properties:
        pages:
          type: array
          description: "All pages, in menu order; omitted pages are removed."
          items:
            $ref: "#/components/schemas/ContentPageForm"
          maxItems: 8
          minItems: 0
      required:
      - pages
    ContentLink:
      type: object
      description: A menu entry for a content page.
      properties:
        slug:
          type: string
          description: The page's slug.
        title:
          $ref: "#/components/schemas/LocalizedText"
          description: The menu label in each language.
      required:
      - slug
      - title
    ContentPage:
      type: object
      description: A content page of the storefront.
      properties:
        slug:
          type: string
          description: "The last segment of the page's URL, as in `/pages/about`."
        text:
          $ref: "#/components/schemas/LocalizedText"
          description: The Markdown source in each language.
        title:
          $ref: "#/components/schemas/LocalizedText"
          description: The heading and menu label in each language.
      required:
      - slug
      - text
      - title
    ContentPageForm:
      type: object
      description: A content page to publish.
      properties:
        slug:
          type: string
          description: "The last segment of the page's URL, as in `/pages/about`."
          maxLength: 40
          minLength: 0
          pattern: "^(?:[a-z0-9-]+)$"
        text:
          $ref: "#/components/schemas/MarkdownText"
          description: The page's content.
        title:
          $ref: "#/components/schemas/MenuLabel"
          description: The heading and menu label.
      required:
      - slug
      - text
      - title
    ContentPages:
      type: object
      description: "The merchant's own pages, such as About and Delivery."
      properties:
        pages:
          type: array
          description: "The pages, in menu order."
          items:
            $ref: "#/components/schemas/ContentPage"
      required:
      - pages
    Correction:
      type: object
      description: A manual stock adjustment.
      properties:
        quantity:
          type: integer
          format: int32
          description: The change in units; negative for a write-off.
          maximum: 1000000
          minimum: -1000000
        reason:
          type: string
          description: Why the stock is adjusted.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - quantity
      - reason
    CountryRules:
      type: object
      description: A country's legal requirements and suggested settings.
      properties:
        country:
          type: string
          description: The ISO 3166-1 alpha-2 country code.
        currency:
          type: string
          description: The ISO 4217 currency code.
        invoiceYears:
          type: integer
          format: int32
          description: "The suggested invoice retention period, in years."
        invoices:
          type: boolean
          description: Whether the console suggests enabling invoices.
        minimumAge:
          type: integer
          format: int32
          description: "The minimum age for buying wine, in years."
        pricePerLitre:
          type: boolean
          description: Whether prices must also be shown per litre.
        vatPercent:
          type: number
          description: "The VAT rate, in percent; absent unless one rate is known\
            \ to apply to all wines."
        withdrawalDaysMin:
          type: integer
          format: int32
          description: "The statutory minimum return period, in days; 0 if there is\
            \ none."
        zone:
          type: string
          description: The time zone ID.
      required:
      - country
      - currency
      - invoiceYears
      - invoices
      - minimumAge
      - pricePerLitre
      - withdrawalDaysMin
      - zone
    CountryShipments:
      type: object
      description: The volume shipped to one country.
      properties:
        country:
          type: string
          description: The ISO 3166-1 alpha-2 country code.
        refunded:
          $ref: "#/components/schemas/ShippedVolume"
          description: The shipped volume that was refunded in the period; not deducted
            from `sent`.
        sent:
          $ref: "#/components/schemas/ShippedVolume"
          description: "The volume shipped in the period, including replacements."
      required:
      - country
      - refunded
      - sent
    CreateCampaign:
      type: object
      description: A request to create a coupon campaign.
      properties:
        discount:
          $ref: "#/components/schemas/Discount"
          description: The discount that a coupon gives.
        minimumSubtotal:
          type: integer
          format: int64
          description: "The minimum order subtotal, in minor units of the shop's currency."
          minimum: 0
        name:
          type: string
          description: The campaign name.
          maxLength: 200
          minLength: 1
          pattern: "^(?:\\P{Cc}*)$"
        quantity:
          type: integer
          format: int32
          description: The number of coupons to issue.
          maximum: 1000000
          minimum: 1
        validFrom:
          type: string
          format: date-time
          description: The start of the validity period; absent if valid immediately.
        validUntil:
          type: string
          format: date-time
          description: The end of the validity period.
      required:
      - discount
      - name
      - quantity
      - validUntil
    CreateDiscountCode:
      type: object
      description: A request to create a discount code.
      properties:
        code:
          type: string
          description: "4 to 32 letters, digits, hyphens or underscores; case is ignored."
          pattern: "^(?:[A-Za-z0-9_-]{4,32})$"
        discount:
          $ref: "#/components/schemas/Discount"
          description: The discount on an order's subtotal.
        minimumSubtotal:
          type: integer
          format: int64
          description: "The minimum order subtotal, in minor units of the shop's currency."
          minimum: 0
        usesMax:
          type: integer
          format: int32
          description: The maximum number of orders with this code; absent if unlimited.
          maximum: 1000000
          minimum: 1
        usesPerCustomer:
          type: integer
          format: int32
          description: "The maximum number of orders with this code per mailbox, which\
            \ then has to be confirmed; absent if unlimited."
          minimum: 1
        validFrom:
          type: string
          format: date-time
          description: The start of the validity period; absent if valid immediately.
        validUntil:
          type: string
          format: date-time
          description: The end of the validity period; absent if valid until closed.
      required:
      - code
      - discount
    CreatedApiKey:
      type: object
      description: A new API key with its secret.
      properties:
        expiresAt:
          type: string
          format: date-time
          description: The expiry time; absent if the key does not expire.
        id:
          type: string
          format: uuid
          description: The API key ID.
        key:
          type: string
          format: password
          description: The secret to send as a bearer token; returned only once.
        name:
          type: string
          description: The display name.
        roles:
          type: array
          description: The granted roles.
          items:
            type: string
            enum:
            - CUSTOMER
            - CELLAR
            - SUPPORT
            - ACCOUNTING
            - ADMIN
      required:
      - id
      - key
      - name
      - roles
    Credentials:
      type: object
      description: Login credentials. A malformed email address gets the same response
        as an unknown one.
      properties:
        code:
          type: string
          format: password
          description: "The two-factor authentication code, if enabled for the account."
        email:
          type: string
          description: The email address.
          maxLength: 254
          minLength: 1
        password:
          type: string
          format: password
          description: The current password.
          maxLength: 128
          minLength: 1
      required:
      - email
      - password
    CustomerClaim:
      type: object
      description: "A customer's coupon or waitlist entry, as shown to staff."
      properties:
        campaignId:
          type: string
          format: uuid
          description: The campaign ID.
        name:
          type: string
          description: The campaign name.
        orderId:
          type: string
          format: uuid
          description: "The ID of the order that uses the coupon, if any."
        position:
          type: integer
          format: int32
          description: The waitlist position; absent if the customer has the coupon.
        validUntil:
          type: string
          format: date-time
          description: The end of the validity period.
      required:
      - campaignId
      - name
      - validUntil
    CustomerGroup:
      type: object
      description: A customer group.
      properties:
        consenting:
          type: integer
          format: int32
          description: The number of members who may be sent marketing emails.
        id:
          type: string
          format: uuid
          description: The group ID.
        members:
          type: integer
          format: int32
          description: The number of members.
        name:
          type: string
          description: The group name.
      required:
      - consenting
      - id
      - members
      - name
    CustomerLimits:
      type: object
      description: "The limits on stock that one customer can reserve without paying.\
        \ Orders from sales are excluded, because sales have their own limits."
      properties:
        backorderUnitsMax:
          type: integer
          format: int32
          description: The maximum number of units of one product across a customer's
            backorders.
        bottlesMax:
          type: integer
          format: int32
          description: The maximum number of bottles across a customer's unpaid orders;
            0 for no limit.
        lapsedOrdersMax:
          type: integer
          format: int32
          description: The maximum number of orders that may end unpaid within `pause`;
            0 for no limit.
        pause:
          type: string
          format: duration
          description: "How long a customer who reaches `lapsedOrdersMax` cannot order,\
            \ as an ISO 8601 duration; counted from the end of the first of those\
            \ orders."
      required:
      - backorderUnitsMax
      - bottlesMax
      - lapsedOrdersMax
      - pause
    CustomerNote:
      type: object
      description: A staff note about a customer.
      properties:
        note:
          type: string
          description: The note text; empty to delete the note.
          maxLength: 2000
          minLength: 0
          pattern: "^(?:[\\P{Cc}\\s]*)$"
      required:
      - note
    CustomerRecord:
      type: object
      description: The merchant's records about a customer.
      properties:
        block:
          $ref: "#/components/schemas/AccountBlock"
          description: "The account block, if any."
        consentStatement:
          $ref: "#/components/schemas/ConsentStatement"
          description: The merchant's statement for a consent imported without a date.
        groups:
          type: array
          description: The names of the customer's groups.
          items:
            type: string
        importedAt:
          type: string
          format: date-time
          description: "When the account was imported, if it was."
        marketing:
          type: array
          description: "The marketing consent history, newest first."
          items:
            $ref: "#/components/schemas/MarketingChoice"
        note:
          type: string
          description: "The staff note, if any."
      required:
      - groups
      - marketing
    CustomerRemark:
      type: object
      description: The customer import rows that share an error or warning.
      properties:
        count:
          type: integer
          format: int32
          description: The number of affected rows.
        remark:
          type: string
          description: The error or warning code.
          enum:
          - NO_ADDRESS
          - REPEATED
          - FORMER_ADDRESS
          - NOT_CONFIRMED
          - SAME_MAILBOX
          - UNUSABLE_NAME
          - CONSENT_WITHOUT_DATE
          - UNREADABLE_DATE
          - UNKNOWN_ANSWER
          - CONSENT_ENDED
          - CONSENT_ENDED_BY_UNKNOWN_ANSWER
          - AGREED_SINCE
          - DECIDED_SINCE
          - OLD_CONSENT
          - GROUP_SKIPPED
          - NOTE_SKIPPED
        rows:
          type: array
          description: The first 100 affected rows.
          items:
            $ref: "#/components/schemas/NamedRow"
        skipped:
          type: boolean
          description: "Whether the rows were skipped, apart from any marketing opt-out."
      required:
      - count
      - remark
      - rows
      - skipped
    CustomerSales:
      type: object
      description: The sales to one customer.
      properties:
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        email:
          type: string
          description: The customer's email address; absent if the account was deleted.
        figures:
          $ref: "#/components/schemas/SalesFigures"
          description: The sales totals.
        name:
          type: string
          description: The customer's name; absent if the account was deleted.
      required:
      - customerId
      - figures
    CustomerWebhook:
      type: object
      description: The request body of a webhook.
      properties:
        data:
          $ref: "#/components/schemas/AboutCustomer"
          description: The event payload.
        timestamp:
          type: string
          format: date-time
          description: When the event occurred.
        type:
          type: string
          description: The event type.
          enum:
          - customer.deleted
      required:
      - data
      - timestamp
      - type
    DataLoss:
      type: object
      description: A loss of committed transactions after a database failover or restore.
        Both times use the database's clock.
      properties:
        id:
          type: string
          format: uuid
          description: The data loss ID.
        lostAfter:
          type: string
          format: date-time
          description: The time before which all committed transactions are intact.
        noticedAt:
          type: string
          format: date-time
          description: When the service detected the loss; all lost transactions are
            older.
      required:
      - id
      - lostAfter
      - noticedAt
    DataLossResolution:
      type: object
      description: A request to mark a data loss as resolved.
      properties:
        reason:
          type: string
          description: Why the data loss is considered resolved.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    DatabaseState:
      type: object
      description: The health of one service's database servers.
      properties:
        dataLoss:
          $ref: "#/components/schemas/DataLoss"
          description: "The unresolved data loss, if any."
        differingClocks:
          type: array
          description: The servers whose clocks differ from the responding instance's
            by more than two seconds.
          items:
            $ref: "#/components/schemas/ClockOffset"
        service:
          type: string
          description: The service name.
      required:
      - differingClocks
      - service
    Databases:
      type: object
      description: The database health of all services.
      properties:
        databases:
          type: array
          description: The database state of each service.
          items:
            $ref: "#/components/schemas/DatabaseState"
        unavailable:
          type: array
          description: The services that did not respond.
          items:
            type: string
      required:
      - databases
      - unavailable
    DaySales:
      type: object
      description: The sales of one day.
      properties:
        day:
          type: string
          format: date
          description: "The date, in the shop's time zone."
        figures:
          $ref: "#/components/schemas/SalesFigures"
          description: The sales totals.
        startsAt:
          type: string
          format: date-time
          description: "The start of the day, in the shop's time zone."
      required:
      - day
      - figures
      - startsAt
    DeadLetterPage:
      type: object
      description: One page of dead letters from all services.
      properties:
        content:
          type: array
          description: The dead letters on this page.
          items:
            $ref: "#/components/schemas/DeadLetterView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
        unavailable:
          type: array
          description: The services that did not respond.
          items:
            type: string
      required:
      - content
      - page
      - unavailable
    DeadLetterView:
      type: object
      description: A Kafka message that a consumer failed to process.
      properties:
        actions:
          type: array
          description: The operator actions so far.
          items:
            $ref: "#/components/schemas/Action"
        at:
          type: string
          format: date-time
          description: When the record was dead-lettered.
        attempts:
          type: integer
          format: int32
          description: The number of processing attempts.
        consumer:
          type: string
          description: The consumer name.
        error:
          type: string
          description: The error from the last attempt.
        id:
          type: string
          format: uuid
          description: The dead letter ID.
        key:
          type: string
          description: The record key.
        messageId:
          type: string
          description: "The message ID, if known."
        payload:
          type: string
          description: "The record value, truncated if long."
        service:
          type: string
          description: The service whose consumer failed.
        status:
          type: string
          description: The status; `WAITING` until an operator redrives or discards
            the message.
          enum:
          - WAITING
          - REDRIVEN
          - DISCARDED
        topic:
          type: string
          description: The source topic.
        type:
          type: string
          description: "The message type, if known."
      required:
      - actions
      - at
      - attempts
      - consumer
      - error
      - id
      - service
      - status
      - topic
    Decision:
      type: object
      description: The outcome of a payment dispute.
      properties:
        status:
          type: string
          description: "The bank's decision: `LOST` for a chargeback, or `CLOSED`\
            \ if the shop keeps the payment."
          enum:
          - OPEN
          - LOST
          - CLOSED
      required:
      - status
    DeliveryForm:
      type: object
      description: The delivery settings to save.
      properties:
        cost:
          type: integer
          format: int64
          description: "The flat rate per order, in minor units of the shop's currency."
          maximum: 1000000000
          minimum: 0
          x-money: true
        countries:
          type: array
          description: The ISO 3166-1 alpha-2 codes of the destination countries;
            empty for all countries.
          items:
            type: string
          maxItems: 250
          minItems: 0
        days:
          type: integer
          format: int32
          description: "The longest domestic delivery time, in working days; absent\
            \ if none is stated."
          maximum: 90
          minimum: 1
        freeFrom:
          type: integer
          format: int64
          description: "The subtotal before coupons that qualifies for free delivery,\
            \ in minor units of the shop's currency."
          maximum: 1000000000
          minimum: 0
          x-money: true
        offered:
          type: boolean
          description: Whether delivery is offered.
        zones:
          type: array
          description: "The delivery zones, which override the flat cost, the free\
            \ delivery threshold and `countries`."
          items:
            $ref: "#/components/schemas/ZoneForm"
          maxItems: 30
          minItems: 0
          x-nullable: true
      required:
      - cost
      - countries
      - offered
    DeliveryNotice:
      type: object
      description: A supplier's delivery notification.
      properties:
        deliveryId:
          type: string
          description: The supplier's delivery ID; duplicates are ignored.
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units delivered.
          maximum: 1000000
          minimum: 1
      required:
      - deliveryId
      - productId
      - quantity
    DeliveryOffer:
      type: object
      description: The delivery settings.
      properties:
        cost:
          type: integer
          format: int64
          description: "The flat rate per order, in minor units of the shop's currency."
        countries:
          type: array
          description: The ISO 3166-1 alpha-2 codes of the destination countries;
            empty for all countries.
          items:
            type: string
        days:
          type: integer
          format: int32
          description: "The longest domestic delivery time, in working days; absent\
            \ if none is stated."
        freeFrom:
          type: integer
          format: int64
          description: "The subtotal before coupons that qualifies for free delivery,\
            \ in minor units of the shop's currency."
        offered:
          type: boolean
          description: Whether delivery is offered.
        zones:
          type: array
          description: "The delivery zones, which override `cost`, `freeFrom` and\
            \ `countries` unless empty."
          items:
            $ref: "#/components/schemas/DeliveryZone"
      required:
      - cost
      - countries
      - offered
      - zones
    DeliveryPrice:
      type: object
      description: The delivery price of one parcel.
      properties:
        cost:
          type: integer
          format: int64
          description: "The price, in minor units of the shop's currency."
        upTo:
          type: integer
          format: int32
          description: The maximum number of bottles in the parcel; absent if unlimited.
      required:
      - cost
    DeliveryQuery:
      type: object
      description: A request for a delivery quote.
      properties:
        bottles:
          type: integer
          format: int32
          description: "The number of bottles in the basket, counting each case by\
            \ its pack size."
          maximum: 1000000
          minimum: 0
        country:
          type: string
          description: The destination's ISO 3166-1 alpha-2 code; defaults to the
            shop's country.
          maxLength: 2
          minLength: 0
        orderId:
          type: string
          format: uuid
          description: "The ID of one of the caller's unpaid orders, to quote instead\
            \ of a basket."
        postalCode:
          type: string
          description: The postal code.
          maxLength: 20
          minLength: 0
        subtotal:
          type: integer
          format: int64
          description: "The basket subtotal before any coupon, in minor units of the\
            \ shop's currency."
          minimum: 0
    DeliveryQuote:
      type: object
      description: The delivery cost for a destination.
      properties:
        cost:
          type: integer
          format: int64
          description: "The delivery cost, in minor units of the shop's currency."
        export:
          type: boolean
          description: True for a VAT-exempt export; otherwise absent.
        freeFrom:
          type: integer
          format: int64
          description: "The free delivery threshold, in minor units of the shop's\
            \ currency; absent if there is none."
      required:
      - cost
    DeliveryZone:
      type: object
      description: A set of destinations that share delivery prices and VAT.
      properties:
        countries:
          type: array
          description: The ISO 3166-1 alpha-2 country codes; empty for all countries.
          items:
            type: string
        freeFrom:
          type: integer
          format: int64
          description: "The subtotal before coupons that qualifies for free delivery,\
            \ in minor units of the shop's currency."
        name:
          type: string
          description: The unique zone name; absent only for the single zone of a
            flat rate.
        postalCodes:
          type: array
          description: The postal code prefixes (`63`) or ranges of equal-length prefixes
            (`63000..63644`) in the zone's only country; empty for all postal codes.
          items:
            type: string
        prices:
          type: array
          description: The prices by parcel size.
          items:
            $ref: "#/components/schemas/DeliveryPrice"
        vat:
          $ref: "#/components/schemas/ZoneVat"
          description: The zone's VAT; absent if the shop's rate applies.
      required:
      - countries
      - postalCodes
      - prices
    DirectoryEntry:
      type: object
      description: A customer directory entry.
      properties:
        consenting:
          type: boolean
          description: Whether the customer may be sent marketing emails.
        email:
          type: string
          description: The email address.
        groups:
          type: array
          description: The IDs of the customer's groups.
          items:
            type: string
            format: uuid
        id:
          type: string
          format: uuid
          description: The customer ID.
        name:
          type: string
          description: The customer's name.
        note:
          type: string
          description: "The staff note, if any."
        unclaimed:
          type: boolean
          description: Whether the account was imported and has not been claimed.
      required:
      - consenting
      - email
      - groups
      - id
      - name
      - unclaimed
    DirectoryLookup:
      type: object
      description: A request for customer directory entries.
      properties:
        ids:
          type: array
          description: The user IDs.
          items:
            type: string
            format: uuid
          maxItems: 100
          minItems: 0
      required:
      - ids
    Discard:
      type: object
      description: A request to discard a dead letter.
      properties:
        reason:
          type: string
          description: Why the message is discarded.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    Discount:
      type: object
      description: A coupon's discount.
      properties:
        max:
          type: integer
          format: int64
          description: "The cap on a percentage discount, in minor units of the shop's\
            \ currency."
          minimum: 1
        type:
          type: string
          description: Whether the discount is a fixed amount or a percentage.
          enum:
          - AMOUNT
          - PERCENT
        value:
          type: integer
          format: int64
          description: "A whole percentage for `PERCENT` (10 means 10%). For `AMOUNT`,\
            \ the amount in minor units of the shop's currency."
          minimum: 1
      required:
      - type
      - value
    DiscountCodeView:
      type: object
      description: A discount code that any customer can enter at checkout.
      properties:
        closedAt:
          type: string
          format: date-time
          description: When staff closed the code; otherwise absent.
        code:
          type: string
          description: "The code, in upper case."
        discount:
          $ref: "#/components/schemas/Discount"
          description: The discount on an order's subtotal.
        id:
          type: string
          format: uuid
          description: The discount code ID.
        minimumSubtotal:
          type: integer
          format: int64
          description: "The minimum order subtotal, in minor units of the shop's currency."
        uses:
          type: integer
          format: int64
          description: "The number of orders that use the code, including those awaiting\
            \ payment."
        usesMax:
          type: integer
          format: int32
          description: The maximum number of orders with this code; absent if unlimited.
        usesPerCustomer:
          type: integer
          format: int32
          description: "The maximum number of orders with this code per mailbox, which\
            \ then has to be confirmed; absent if unlimited."
        validFrom:
          type: string
          format: date-time
          description: The start of the validity period; absent if valid immediately.
        validUntil:
          type: string
          format: date-time
          description: The end of the validity period; absent if valid until closed.
      required:
      - code
      - discount
      - id
      - minimumSubtotal
      - uses
    DiscountQuery:
      type: object
      description: A request for a discount quote.
      properties:
        code:
          type: string
          description: The discount code; case and surrounding whitespace are ignored.
          maxLength: 64
          minLength: 0
      required:
      - code
    DiscountQuote:
      type: object
      description: The terms of a discount code that can be used now.
      properties:
        code:
          type: string
          description: The code to send as an order's `promoCode`.
        discount:
          $ref: "#/components/schemas/Discount"
          description: The discount on an order's subtotal; a percentage is rounded
            down.
        minimumSubtotal:
          type: integer
          format: int64
          description: "The minimum order subtotal, in minor units of the shop's currency."
      required:
      - code
      - discount
      - minimumSubtotal
    DraftCompletion:
      type: object
      description: The values for missing fields of import drafts. Values from the
        file are kept.
      properties:
        bottleMl:
          type: integer
          format: int32
          description: "The bottle size, in millilitres."
          maximum: 30000
          minimum: 20
        country:
          type: string
          description: The country of origin.
          maxLength: 100
          minLength: 0
        ids:
          type: array
          description: The draft IDs.
          items:
            type: string
            format: uuid
          maxItems: 200
          minItems: 1
        name:
          type: string
          description: The wine name.
          maxLength: 200
          minLength: 0
        packSize:
          type: integer
          format: int32
          description: The number of bottles sold as one unit.
          maximum: 99
          minimum: 1
        price:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency."
          maximum: 1000000000
          minimum: 1
        producer:
          type: string
          description: The producer name.
          maxLength: 200
          minLength: 0
        publish:
          type: boolean
          description: "Whether to publish the completed products, unless the file\
            \ hides them."
        type:
          type: string
          description: The wine type.
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
        vintage:
          type: string
          description: The vintage.
          pattern: "^(?:(18|19|20)[0-9]{2}|NV)$"
      required:
      - ids
    DraftSelection:
      type: object
      description: A selection of import drafts.
      properties:
        ids:
          type: array
          description: The draft IDs.
          items:
            type: string
            format: uuid
          maxItems: 200
          minItems: 1
      required:
      - ids
    DuplicatePaymentView:
      type: object
      description: A duplicate online charge for an order paid at pick-up or by bank
        transfer.
      properties:
        amount:
          type: integer
          format: int64
          description: "The amount charged, in minor units of the shop's currency."
        foundAt:
          type: string
          format: date-time
          description: When the charge was detected.
        orderId:
          type: string
          format: uuid
          description: The order ID.
        state:
          type: string
          description: The status of the automatic refund. `FAILED` means that staff
            must refund the charge at the provider.
          enum:
          - REFUNDING
          - REFUNDED
          - FAILED
      required:
      - amount
      - foundAt
      - orderId
      - state
    EditAgeForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/AgeForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditBrandingForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/BrandingForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditContentForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/ContentForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditDeliveryForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/DeliveryForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditInvoicingForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/InvoicingForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditLanguagesForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/LanguagesForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditLegalTextForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/LegalTextForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditLimitsForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/LimitsForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditMerchantForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/MerchantForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditNoticesForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/NoticesForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditOpeningForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/OpeningForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditPaymentMethodsForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/PaymentMethodsForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditPickupForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/PickupForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditRegionForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/RegionForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditTimesToPayForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/TimesToPayForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EditVatForm:
      type: object
      description: "An update to one settings section, with optimistic locking."
      properties:
        basedOn:
          type: integer
          format: int64
          description: The settings version that the client last read.
          minimum: 0
        value:
          $ref: "#/components/schemas/VatForm"
          description: The complete new contents of the section.
      required:
      - basedOn
      - value
    EmailPreview:
      type: object
      description: A rendered email.
      properties:
        html:
          type: string
          description: The HTML body.
        subject:
          type: string
          description: The subject line.
        text:
          type: string
          description: The plain-text body.
      required:
      - html
      - subject
      - text
    EmailSummary:
      type: object
      description: An email and its delivery status.
      properties:
        attempts:
          type: integer
          format: int32
          description: The number of send attempts.
        cause:
          type: string
          description: The identifier of the event that triggered the email.
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        id:
          type: string
          format: uuid
          description: The email ID.
        kind:
          type: string
          description: "The email type; not an enum, because later versions may add\
            \ types."
        language:
          type: string
          description: The email language; absent until the first attempt.
        lastError:
          type: string
          description: "The most recent error, if any."
        recipient:
          type: string
          description: The recipient's address; absent if unknown or if the account
            was deleted.
        sentAt:
          type: string
          format: date-time
          description: When the email was sent.
        status:
          type: string
          description: "The delivery status. `IN_DOUBT` means that the provider may\
            \ or may not have sent the email, and `WITHDRAWN` that it was dropped,\
            \ for example because it expired."
          enum:
          - WAITING_FOR_ADDRESS
          - PENDING
          - SENDING
          - SENT
          - FAILED
          - IN_DOUBT
          - WITHDRAWN
          - SUPPRESSED
          - RECIPIENT_DELETED
        subject:
          type: string
          description: The subject line; absent until the first attempt.
      required:
      - attempts
      - cause
      - createdAt
      - id
      - kind
      - status
    EmailTest:
      type: object
      description: The email provider and the result of the last test email.
      properties:
        bounced:
          type: boolean
          description: "Whether a bounce or complaint was reported for the address,\
            \ which can happen after the provider accepts the email."
        last:
          $ref: "#/components/schemas/EmailSummary"
          description: The last test email; absent if none was requested.
        provider:
          type: string
          description: The configured email provider.
          enum:
          - NONE
          - SIMULATOR
          - SES
          - SMTP
      required:
      - bounced
      - provider
    EmailText:
      type: object
      description: The content of an email.
      properties:
        text:
          type: string
          description: "The plain-text body, without codes or link tokens."
      required:
      - text
    EndLogin:
      type: object
      description: A request to revoke a session.
      properties:
        password:
          type: string
          format: password
          description: The current password; omitted by passwordless users.
          maxLength: 128
          minLength: 1
    Enrolment:
      type: object
      description: The TOTP setup details for an authenticator app.
      properties:
        qrCode:
          type: string
          description: "The QR code of `uri`, as a data URI."
        secret:
          type: string
          description: "The secret, for manual entry."
        uri:
          type: string
          description: The `otpauth` URI.
      required:
      - qrCode
      - secret
      - uri
    EntryItem:
      type: object
      description: One wine in a sale entry.
      properties:
        lost:
          type: integer
          format: int32
          description: The additional units won in the published result that the shop
            can no longer supply; absent if there are none.
        orderId:
          type: string
          format: uuid
          description: "The ID of the order for this wine, if any."
        place:
          type: integer
          format: int32
          description: "The position in the ballot draw for this wine, starting at\
            \ 1."
        position:
          type: integer
          format: int64
          description: The position on this wine's waitlist.
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: "The units admitted, or requested in a draw; 0 if the customer\
            \ is only on the waitlist."
        won:
          type: integer
          format: int32
          description: The units won in the ballot.
      required:
      - productId
      - quantity
    EntryView:
      type: object
      description: A customer's entry in a sale.
      properties:
        acceptsFewer:
          type: boolean
          description: Whether the customer accepts fewer units; draw entries only.
        drawAt:
          type: string
          format: date-time
          description: The time from which a retry returns the lottery result.
        excluded:
          type: boolean
          description: True if staff excluded the entry from a ballot; otherwise absent.
        exclusionReason:
          type: string
          description: The reason given by staff; deleted when the ballot ends.
        items:
          type: array
          description: "The entry's wines, in sale item order."
          items:
            $ref: "#/components/schemas/EntryItem"
        lotReceipt:
          type: string
          description: The signed proof of entry in the draw.
        number:
          type: integer
          format: int64
          description: "The admission sequence number, starting at 1."
        orderId:
          type: string
          format: uuid
          description: "The order ID, once admitted."
        outcome:
          type: string
          description: "The entry status. `ADMITTED`: an order was placed. `WAITLISTED`:\
            \ on the waitlist. `QUEUED`: in the entry queue. `IN_LOTTERY`: awaiting\
            \ the draw."
          enum:
          - ADMITTED
          - WAITLISTED
          - QUEUED
          - IN_LOTTERY
        position:
          type: integer
          format: int64
          description: The position on the waitlist or in the entry queue.
        receipt:
          type: string
          description: The signed proof of the admission and its number.
        retryAfter:
          type: integer
          format: int64
          description: "The delay before retrying, in seconds."
        ticket:
          type: string
          description: "The entry queue ticket, to send in the `Queue-Ticket` header\
            \ when retrying."
      required:
      - outcome
    ExampleRow:
      type: object
      description: A sample row of an import preview.
      properties:
        changes:
          type: array
          description: The changed fields; empty for a new product.
          items:
            $ref: "#/components/schemas/ChangedCell"
        row:
          type: integer
          format: int32
          description: "The spreadsheet row number, starting at 1."
        wine:
          type: object
          additionalProperties:
            type: string
          description: "The main field values after the import, in the export format."
      required:
      - changes
      - row
      - wine
    FailedPhoto:
      type: object
      description: A photo that could not be imported.
      properties:
        address:
          type: string
          description: The photo URL from the file.
        httpStatus:
          type: integer
          format: int32
          description: The host's HTTP status; present for `REJECTED`.
        productId:
          type: string
          format: uuid
          description: The product ID.
        reason:
          type: string
          description: Why the download failed.
          enum:
          - NOT_AN_ADDRESS
          - ADDRESS_NOT_ALLOWED
          - UNREACHABLE
          - TIMED_OUT
          - REJECTED
          - TOO_LARGE
          - UNREADABLE
          - TOO_MANY_PHOTOS
          - INTERRUPTED
        title:
          type: string
          description: The product title.
      required:
      - address
      - productId
      - reason
      - title
    FileColumn:
      type: object
      description: A column of an uploaded file.
      properties:
        examples:
          type: array
          description: The first distinct values.
          items:
            type: string
        number:
          type: integer
          format: int32
          description: "The column number, starting at 1."
        title:
          type: string
          description: The column header; empty if there is none.
      required:
      - examples
      - number
      - title
    FileField:
      type: object
      description: An importable field and its column.
      properties:
        column:
          type: integer
          format: int32
          description: "The column number, starting at 1; absent if unmapped."
        name:
          type: string
          description: The field name.
        required:
          type: boolean
          description: Whether the field must be mapped.
      required:
      - name
      - required
    FilePreview:
      type: object
      description: A preview of a file's column mapping.
      properties:
        columns:
          type: array
          description: The file's columns.
          items:
            $ref: "#/components/schemas/FileColumn"
        fields:
          type: array
          description: The importable fields.
          items:
            $ref: "#/components/schemas/FileField"
        remembered:
          type: boolean
          description: Whether the mapping was reused from an earlier file.
        rows:
          type: integer
          format: int32
          description: The number of non-empty rows below the header.
        titleRow:
          type: integer
          format: int32
          description: "The header row number, starting at 1; 0 if the file has none."
        topRows:
          type: array
          description: "The first rows, from which the header row can be chosen."
          items:
            $ref: "#/components/schemas/FileRow"
      required:
      - columns
      - fields
      - remembered
      - rows
      - titleRow
      - topRows
    FileRow:
      type: object
      description: A row of an uploaded file.
      properties:
        number:
          type: integer
          format: int32
          description: "The row number, starting at 1."
        text:
          type: string
          description: An excerpt of the row's cells.
      required:
      - number
      - text
    Finding:
      type: object
      description: A rule violation found by the consistency audit.
      properties:
        acknowledgement:
          $ref: "#/components/schemas/Acknowledgement"
          description: "The operator's acknowledgement, if any."
        detail:
          type: string
          description: The details from the latest audit.
        foundAt:
          type: string
          format: date-time
          description: When the violation was first detected.
        holdsOrder:
          type: boolean
          description: Whether the finding keeps its order on hold.
        id:
          type: string
          format: uuid
          description: The finding ID.
        repair:
          $ref: "#/components/schemas/RepairRun"
          description: "The most recent repair, if any."
        resolvedAt:
          type: string
          format: date-time
          description: When an audit no longer detected the violation.
        rule:
          type: string
          description: The rule's title in English.
        ruleId:
          type: string
          description: The ID of the violated rule.
        status:
          type: string
          description: The finding status.
          enum:
          - OPEN
          - ACKNOWLEDGED
          - RESOLVED
        subject:
          type: string
          description: The ID of the affected resource.
        subjectKind:
          type: string
          description: The type of resource that `subject` identifies.
          enum:
          - ORDER
          - WINE
          - SALE
          - CAMPAIGN
          - USER
          - EMAIL
          - ANNOUNCEMENT
          - REPLENISHMENT
          - SERVICE
        title:
          $ref: "#/components/schemas/LocalizedText"
          description: The rule's title in each language. The wording may change between
            versions.
      required:
      - detail
      - foundAt
      - holdsOrder
      - id
      - rule
      - ruleId
      - status
      - subject
      - subjectKind
      - title
    Findings:
      type: object
      description: The result of the latest consistency audit.
      properties:
        checks:
          type: array
          description: The result of each rule.
          items:
            $ref: "#/components/schemas/Check"
        percentDone:
          type: integer
          format: int32
          description: "The progress of the next audit, in percent; absent unless\
            \ a background audit is queued or running."
        ranAt:
          type: string
          format: date-time
          description: When the audit ran; absent if none has run.
      required:
      - checks
    FoundAddress:
      type: object
      description: An address search result.
      properties:
        landLot:
          type: string
          description: The land-lot form of the address.
        latin:
          type: string
          description: The address in Latin script.
        line1:
          type: string
          description: The street address in the format that local carriers use.
        postalCode:
          type: string
          description: The postal code.
      required:
      - line1
      - postalCode
    FoundAddresses:
      type: object
      description: The results of an address search.
      properties:
        addresses:
          type: array
          description: "The matching addresses, at most 10."
          items:
            $ref: "#/components/schemas/FoundAddress"
        total:
          type: integer
          format: int32
          description: "The total number of matches, which can exceed the number returned."
      required:
      - addresses
      - total
    FoundCustomer:
      type: object
      description: A customer found by delivery details.
      properties:
        email:
          type: string
          description: The customer's email address.
        id:
          type: string
          format: uuid
          description: The customer ID.
        name:
          type: string
          description: The customer's name.
        phone:
          type: string
          description: The phone number of the most recent matching delivery.
        recipient:
          type: string
          description: The recipient of the most recent matching delivery.
      required:
      - email
      - id
      - name
      - phone
      - recipient
    FoundProducts:
      type: object
      description: One page of product search results.
      properties:
        content:
          type: array
          description: The products on this page.
          items:
            $ref: "#/components/schemas/Product"
        match:
          type: string
          description: "How the query matched: exactly, with typos (`NEAR`) or on\
            \ only some words (`PARTIAL`); absent without search words."
          enum:
          - EXACT
          - NEAR
          - PARTIAL
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    FromOrder:
      type: object
      description: The units taken from an order.
      properties:
        orderId:
          type: string
          format: uuid
          description: The order ID.
        quantity:
          type: integer
          format: int32
          description: The number of units taken.
      required:
      - orderId
      - quantity
    FromSale:
      type: object
      description: The units taken from a release or allocation.
      properties:
        promised:
          type: boolean
          description: Whether the units were assigned to customers on an allocation
            list.
        quantity:
          type: integer
          format: int32
          description: The number of units taken.
        saleId:
          type: string
          format: uuid
          description: The sale ID.
      required:
      - promised
      - quantity
      - saleId
    Fulfilment:
      type: object
      description: An order's pick-up or delivery details.
      properties:
        address:
          $ref: "#/components/schemas/Address"
          description: The order's copy of the delivery address; delivery only.
        note:
          type: string
          description: The delivery instructions for the courier.
        storeId:
          type: string
          format: uuid
          description: The store ID; pick-up only.
        type:
          type: string
          description: The fulfilment method.
          enum:
          - PICKUP
          - DELIVERY
      required:
      - type
    GroupChange:
      type: object
      description: A group membership update.
      properties:
        add:
          type: array
          description: The IDs of the customers to add.
          items:
            type: string
            format: uuid
          maxItems: 1000
          minItems: 0
          x-nullable: true
        remove:
          type: array
          description: The IDs of the customers to remove.
          items:
            type: string
            format: uuid
          maxItems: 1000
          minItems: 0
          x-nullable: true
    GroupInvitations:
      type: object
      description: "The result of inviting a group's unclaimed, unblocked accounts."
      properties:
        invited:
          type: integer
          format: int32
          description: The number of accounts invited.
        invitedBefore:
          type: integer
          format: int32
          description: The number skipped because an earlier invitation is still valid.
        optedOut:
          type: integer
          format: int32
          description: The number skipped because they opted out of marketing.
      required:
      - invited
      - invitedBefore
      - optedOut
    GroupMember:
      type: object
      description: A member of a customer group.
      properties:
        email:
          type: string
          description: The email address.
        id:
          type: string
          format: uuid
          description: The customer ID.
        name:
          type: string
          description: The customer's name.
      required:
      - email
      - id
      - name
    GroupName:
      type: object
      description: A request to create or rename a customer group.
      properties:
        name:
          type: string
          description: "The group name, which must be unique ignoring case."
          maxLength: 60
          minLength: 0
      required:
      - name
    GuestEmail:
      type: object
      description: A guest's corrected email address.
      properties:
        email:
          type: string
          format: email
          description: The email address.
          maxLength: 254
      required:
      - email
    GuestSignUp:
      type: object
      description: A request to check out as a guest.
      properties:
        email:
          type: string
          format: email
          description: The contact address for the guest's orders.
          maxLength: 254
        locale:
          type: string
          description: The preferred language.
          enum:
          - ko
          - en
          - fr
        name:
          type: string
          description: The customer's name.
          maxLength: 100
          minLength: 1
        proof:
          type: string
          description: "The ALTCHA proof-of-work payload, after a `PROOF_REQUIRED`\
            \ response."
          maxLength: 1000
          minLength: 0
      required:
      - email
      - locale
      - name
    HandOver:
      type: object
      description: A request to complete a pick-up.
      properties:
        code:
          type: string
          description: The pick-up code presented by the customer.
          maxLength: 20
          minLength: 1
        identityChecked:
          type: boolean
          description: Whether staff checked the customer's identity document; must
            be true.
        payment:
          $ref: "#/components/schemas/PickupPayment"
          description: "The payment taken, for an order paid at pick-up."
        withoutCode:
          type: boolean
          description: True to hand the order over on the identity document alone.
      required:
      - identityChecked
    Holder:
      type: object
      description: "A customer with reserved, unpaid units in a release."
      properties:
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        number:
          type: integer
          format: int64
          description: "The admission sequence number, starting at 1."
        orderId:
          type: string
          format: uuid
          description: The order ID.
        orderStatus:
          type: string
          description: The current order status.
        paymentDueAt:
          type: string
          format: date-time
          description: The payment deadline; absent while the order is pending.
        quantity:
          type: integer
          format: int32
          description: The number of units reserved.
        since:
          type: string
          format: date-time
          description: When the customer was admitted.
      required:
      - customerId
      - number
      - orderId
      - orderStatus
      - quantity
      - since
    Holiday:
      type: object
      description: "A holiday, during which the shop accepts no new orders."
      properties:
        from:
          type: string
          format: date-time
          description: When the holiday starts.
        message:
          $ref: "#/components/schemas/LocalizedText"
          description: The notice shown to customers.
        until:
          type: string
          format: date-time
          description: When the shop reopens.
      required:
      - from
      - message
      - until
    HolidayMessage:
      type: object
      description: "A holiday notice, by language."
      properties:
        en:
          type: string
          description: The English text.
          maxLength: 300
          minLength: 0
        fr:
          type: string
          description: The French text.
          maxLength: 300
          minLength: 0
        ko:
          type: string
          description: The Korean text.
          maxLength: 300
          minLength: 0
    HolidayView:
      type: object
      description: The shop's holiday status.
      properties:
        closed:
          type: boolean
          description: Whether the shop is currently closed.
        holiday:
          $ref: "#/components/schemas/Holiday"
          description: "The current or next holiday, if any."
      required:
      - closed
    Identification:
      type: object
      description: A request to complete age verification.
      properties:
        token:
          type: string
          format: password
          description: The token from the identity verification provider.
      required:
      - token
    IdentificationWindow:
      type: object
      description: The configuration of the identity verification window.
      properties:
        parameters:
          type: object
          additionalProperties:
            type: string
          description: The parameters for the provider's script; empty for the simulator.
      required:
      - parameters
    ImportDraft:
      type: object
      description: An imported row with missing fields.
      properties:
        id:
          type: string
          format: uuid
          description: "The draft ID, which becomes the product ID."
        remarks:
          type: array
          description: The row's errors and warnings.
          items:
            $ref: "#/components/schemas/ImportRemark"
        row:
          type: integer
          format: int32
          description: "The spreadsheet row number, starting at 1."
        wine:
          type: object
          additionalProperties:
            type: string
          description: "The main field values, in the export format."
      required:
      - id
      - remarks
      - row
      - wine
    ImportDrafts:
      type: object
      description: The incomplete import drafts.
      properties:
        drafts:
          type: array
          description: "The first 10,000 drafts."
          items:
            $ref: "#/components/schemas/ImportDraft"
        total:
          type: integer
          format: int32
          description: The total number of drafts.
      required:
      - drafts
      - total
    ImportJob:
      type: object
      description: "A background product import. Each row is counted in one of `waiting`,\
        \ `created`, `changed`, `unchanged`, `skipped` and `incomplete`."
      properties:
        changed:
          type: integer
          format: int32
          description: The number of products updated.
        created:
          type: integer
          format: int32
          description: The number of products created.
        drafts:
          type: integer
          format: int32
          description: The number of new products still held as drafts.
        endedAt:
          type: string
          format: date-time
          description: "When the job ended; absent while it is importing, publishing\
            \ or undoing."
        id:
          type: string
          format: uuid
          description: The import job ID.
        incomplete:
          type: integer
          format: int32
          description: "The number of rows with missing fields, not yet completed\
            \ or discarded."
        kept:
          type: integer
          format: int32
          description: The number of products that could not be reverted.
        photos:
          type: integer
          format: int32
          description: The number of photo URLs queued; downloads continue after `endedAt`.
        skipped:
          type: integer
          format: int32
          description: The number of rows skipped.
        startedAt:
          type: string
          format: date-time
          description: When the job started.
        status:
          type: string
          description: The job status.
          enum:
          - RUNNING
          - DONE
          - CANCELLED
          - PUBLISHING
          - UNDOING
          - UNDONE
        unchanged:
          type: integer
          format: int32
          description: The number of rows that changed nothing.
        undone:
          type: integer
          format: int32
          description: The number of products deleted or restored by an undo.
        waiting:
          type: integer
          format: int32
          description: "The number of rows not yet processed, including those left\
            \ by a cancellation."
      required:
      - changed
      - created
      - drafts
      - id
      - incomplete
      - kept
      - photos
      - skipped
      - startedAt
      - status
      - unchanged
      - undone
      - waiting
    ImportPreview:
      type: object
      description: The result of a dry run of a product import.
      properties:
        changed:
          type: integer
          format: int32
          description: The number of products that would be updated.
        created:
          type: integer
          format: int32
          description: The number of products that would be created.
        examples:
          type: array
          description: "The first rows that create a product, and the first that update\
            \ one."
          items:
            $ref: "#/components/schemas/ExampleRow"
        incomplete:
          type: integer
          format: int32
          description: The number of rows with missing fields that would be kept as
            drafts.
        readings:
          type: array
          description: How each column is parsed.
          items:
            $ref: "#/components/schemas/ColumnReading"
        remarked:
          type: array
          description: All rows with errors or warnings.
          items:
            $ref: "#/components/schemas/RemarkedRow"
        skipped:
          type: integer
          format: int32
          description: The number of rows that would be skipped.
        unchanged:
          type: integer
          format: int32
          description: The number of rows that would change nothing.
        withPhotos:
          type: integer
          format: int32
          description: The number of products with photo URLs in the file.
        withoutFoodInformation:
          type: integer
          format: int32
          description: "The number of new or updated products that would be published\
            \ without the allergens, ingredients or energy that EU law requires."
        withoutSize:
          type: integer
          format: int32
          description: The number of new products that default to 750 ml.
      required:
      - changed
      - created
      - examples
      - incomplete
      - readings
      - remarked
      - skipped
      - unchanged
      - withPhotos
      - withoutFoodInformation
      - withoutSize
    ImportRemark:
      type: object
      description: An error or warning about one cell of a product import.
      properties:
        code:
          type: string
          description: The error or warning code.
          enum:
          - MISSING
          - INVALID
          - OTHER_CURRENCY
          - LOST_LETTERS
          - UNKNOWN_ID
          - DUPLICATE
          - AMBIGUOUS
          - OTHER_WINE
          - WINE_IN_USE
          - CHANGED_MEANWHILE
          - OPEN_QUESTION
          - SKIPPED
          - UNLIKELY
          - CHECK_DIGIT
          - CONTRADICTED
          - INFERRED
          - IGNORED
          - UNKNOWN_COUNTRY
          - NO_PRODUCER
          - NEW_NUMBER
          - STOCK_KEPT
          - EXTRA_CELLS
        error:
          type: boolean
          description: "True for an error, false for a warning."
        field:
          type: string
          description: The column name in the export format.
        message:
          type: string
          description: An English explanation of what is allowed or what was done.
        value:
          type: string
          description: "The original cell value, unless the code specifies otherwise."
      required:
      - code
      - error
      - field
      - message
      - value
    Imported:
      type: object
      description: The result of a synchronous product import.
      properties:
        changed:
          type: integer
          format: int32
          description: The number of products updated.
        columnsSkipped:
          type: array
          description: The headers of the ignored columns.
          items:
            type: string
        created:
          type: integer
          format: int32
          description: The number of products created.
        rows:
          type: array
          description: The rows that create or update a product.
          items:
            $ref: "#/components/schemas/ImportedRow"
        unchanged:
          type: integer
          format: int32
          description: The number of rows that changed nothing.
        warnings:
          type: array
          description: The imported or ignored cells that need review.
          items:
            $ref: "#/components/schemas/InvalidCell"
      required:
      - changed
      - columnsSkipped
      - created
      - rows
      - unchanged
      - warnings
    ImportedCustomers:
      type: object
      description: The result of a customer import.
      properties:
        added:
          type: integer
          format: int32
          description: The number of accounts created.
        consents:
          type: integer
          format: int32
          description: The number of marketing consents imported.
        remarks:
          type: array
          description: "The errors and warnings, grouped by code."
          items:
            $ref: "#/components/schemas/CustomerRemark"
        unchanged:
          type: integer
          format: int32
          description: The number of accounts left unchanged.
        updated:
          type: integer
          format: int32
          description: "The number of existing accounts that received a group, note,\
            \ name or marketing preference."
      required:
      - added
      - consents
      - remarks
      - unchanged
      - updated
    ImportedParcel:
      type: object
      description: The result for one row of a tracking number import.
      properties:
        order:
          type: string
          description: The order reference as it appears in the file.
        orderId:
          type: string
          format: uuid
          description: The matched order's ID.
        orderStatus:
          type: string
          description: The current order status.
          enum:
          - PENDING
          - BACKORDERED
          - NOTPAYED
          - PAYING
          - PREPARING
          - SHIPPING
          - DELIVERED
          - READY
          - COLLECTED
          - STOCK_OUT
          - TIMEOUT
          - CANCELLED
        result:
          type: string
          description: "The outcome: `SHIPPED`, `UNCHANGED`, or the reason the row\
            \ was skipped."
          enum:
          - SHIPPED
          - UNCHANGED
          - UNKNOWN_ORDER
          - AMBIGUOUS_ORDER
          - NO_NUMBER
          - DAMAGED_NUMBER
          - NO_CARRIER
          - TOO_MANY_PARCELS
          - SHIPPED_OTHERWISE
          - WITHDRAWN
          - NUMBER_IN_USE
          - BOX_NOT_PACKED
          - WRONG_STATUS
          - ON_HOLD
          - PICKUP
          - ADDRESS_CHANGED
          - CONTENTS_CHANGED
          - SHIPPING_STOPPED
          - OWN_ORDER
        row:
          type: integer
          format: int32
          description: The row number.
        trackingNumber:
          type: string
          description: The row's tracking number.
      required:
      - order
      - result
      - row
      - trackingNumber
    ImportedPhotos:
      type: object
      description: The progress of an import's photo downloads. Each URL is counted
        once.
      properties:
        failed:
          type: integer
          format: int32
          description: The number of failed downloads.
        failures:
          type: array
          description: "The first 1,000 failed downloads."
          items:
            $ref: "#/components/schemas/FailedPhoto"
        skipped:
          type: integer
          format: int32
          description: The number of photos skipped because staff have uploaded one
            for the product.
        stored:
          type: integer
          format: int32
          description: The number of photos saved.
        waiting:
          type: integer
          format: int32
          description: The number of photos awaiting download or retry.
      required:
      - failed
      - failures
      - skipped
      - stored
      - waiting
    ImportedRow:
      type: object
      description: A row that creates or updates a product.
      properties:
        changes:
          type: array
          description: The changed fields; absent for a new product.
          items:
            $ref: "#/components/schemas/ChangedCell"
        id:
          type: string
          format: uuid
          description: The product ID; absent for a new product in a dry run.
        name:
          type: string
          description: The wine name.
        producer:
          type: string
          description: The producer name.
        row:
          type: integer
          format: int32
          description: "The spreadsheet row number, starting at 1."
        vintage:
          type: integer
          format: int32
          description: The vintage year.
      required:
      - name
      - producer
      - row
    ImportedShipments:
      type: object
      description: The result of a tracking number import.
      properties:
        columnsSkipped:
          type: array
          description: The headings of the ignored columns.
          items:
            type: string
        rows:
          type: array
          description: The result for each row.
          items:
            $ref: "#/components/schemas/ImportedParcel"
        shipped:
          type: integer
          format: int64
          description: The number of orders shipped; each customer is notified by
            email.
      required:
      - columnsSkipped
      - rows
      - shipped
    InvalidCell:
      type: object
      description: A problem with one cell of an imported file.
      properties:
        field:
          type: string
          description: The column name.
        message:
          type: string
          description: The problem description.
        row:
          type: integer
          format: int32
          description: "The spreadsheet row number, starting at 1."
      required:
      - field
      - message
      - row
    Invitation:
      type: object
      description: A staff invitation or role change.
      properties:
        email:
          type: string
          format: email
          description: The email address.
          maxLength: 254
        role:
          type: string
          description: The role to grant.
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
      required:
      - email
      - role
    InvoiceFailure:
      type: object
      description: An order whose invoice or credit note could not be issued.
      properties:
        attempts:
          type: integer
          format: int32
          description: The number of failed attempts.
        error:
          type: string
          description: "The last error message, in English."
        nextAttemptAt:
          type: string
          format: date-time
          description: When the next retry is due.
        orderId:
          type: string
          format: uuid
          description: The order ID.
      required:
      - attempts
      - error
      - nextAttemptAt
      - orderId
    InvoiceStatus:
      type: object
      description: "The invoicing status, with any problems that need attention."
      properties:
        dataLoss:
          $ref: "#/components/schemas/LostInvoices"
          description: "The period affected by a data loss in the last seven days,\
            \ if any."
        enabled:
          type: boolean
          description: Whether invoicing is enabled.
        failing:
          type: integer
          format: int64
          description: The number of orders with a document that could not be issued.
        failures:
          type: array
          description: The details of up to 100 failing orders.
          items:
            $ref: "#/components/schemas/InvoiceFailure"
        withMissingLetters:
          type: array
          description: The documents from the last seven days with characters missing
            from the PDF font.
          items:
            $ref: "#/components/schemas/InvoiceView"
      required:
      - enabled
      - failing
      - failures
      - withMissingLetters
    InvoiceView:
      type: object
      description: An invoice or credit note. Amounts are positive in both.
      properties:
        buyer:
          type: string
          description: The company or person billed; absent after erasure.
        corrects:
          type: string
          description: The number of the invoice that this document corrects or replaces.
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        date:
          type: string
          format: date
          description: "The issue date, in the shop's time zone."
        erased:
          type: boolean
          description: Whether the content and PDF were erased. This happens after
            the retention period if the customer deleted their account.
        id:
          type: string
          format: uuid
          description: The document ID.
        issuedAt:
          type: string
          format: date-time
          description: When the document was issued.
        kind:
          type: string
          description: The document type.
          enum:
          - INVOICE
          - CREDIT_NOTE
        missingLetters:
          type: string
          description: "The characters missing from the PDF font, which print as boxes."
        number:
          type: string
          description: The document number.
        orderId:
          type: string
          format: uuid
          description: The order ID.
        reason:
          type: string
          description: Why the document was issued.
          enum:
          - PAYMENT
          - REFUND
          - CHARGEBACK
          - CORRECTION
          - VAT_CHANGE
          - BUYER_CHANGE
        test:
          type: boolean
          description: Whether the document is for a test payment.
        total:
          type: integer
          format: int64
          description: "The total including VAT, in minor units of the shop's currency."
        vat:
          type: integer
          format: int64
          description: "The VAT amount, in minor units of the shop's currency."
      required:
      - customerId
      - date
      - erased
      - id
      - issuedAt
      - kind
      - number
      - orderId
      - reason
      - test
      - total
      - vat
    InvoiceWebhook:
      type: object
      description: The request body of a webhook.
      properties:
        data:
          $ref: "#/components/schemas/AboutInvoice"
          description: The event payload.
        timestamp:
          type: string
          format: date-time
          description: When the event occurred.
        type:
          type: string
          description: The event type.
          enum:
          - invoice.issued
      required:
      - data
      - timestamp
      - type
    Invoicing:
      type: object
      description: The invoice settings.
      properties:
        closingText:
          $ref: "#/components/schemas/LocalizedText"
          description: The footer text of each document.
        enabled:
          type: boolean
          description: Whether the shop issues invoices.
        periods:
          type: array
          description: "The periods in which invoicing was enabled, oldest first;\
            \ recorded automatically."
          items:
            $ref: "#/components/schemas/InvoicingPeriod"
        prefix:
          type: string
          description: The text before the year in each invoice number.
        retentionYears:
          type: integer
          format: int32
          description: "How long a deleted account's documents are retained, in years\
            \ from the end of the year of issue."
        vatNumber:
          type: string
          description: The seller's VAT number; invoices require this or the business
            registration number.
      required:
      - enabled
      - periods
      - retentionYears
    InvoicingForm:
      type: object
      description: The invoicing settings to save.
      properties:
        closingText:
          $ref: "#/components/schemas/ShortText"
          description: The text printed at the end of each invoice.
        enabled:
          type: boolean
          description: Whether the shop issues invoices.
        prefix:
          type: string
          description: The text before the year in each invoice number.
          maxLength: 10
          minLength: 0
        retentionYears:
          type: integer
          format: int32
          description: "How long a deleted account's documents are retained, in years\
            \ from the end of the year of issue."
          maximum: 30
          minimum: 5
        vatNumber:
          type: string
          description: The seller's VAT number; invoices require this or the business
            registration number.
          maxLength: 30
          minLength: 0
      required:
      - enabled
    InvoicingPeriod:
      type: object
      description: A period in which invoicing was enabled.
      properties:
        from:
          type: string
          format: date-time
          description: The start of the period.
        until:
          type: string
          format: date-time
          description: The end of the period; absent while invoicing is enabled.
      required:
      - from
    IssueCoupons:
      type: object
      description: A request to add coupons to a campaign.
      properties:
        quantity:
          type: integer
          format: int32
          description: The number of coupons to add.
          maximum: 1000000
          minimum: 1
      required:
      - quantity
    ItemProgress:
      type: object
      description: The current state of one item in a sale.
      properties:
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units offered.
        stage:
          type: string
          description: The item's stage.
          enum:
          - SCHEDULED
          - OPEN
          - SOLD_OUT
          - ENDED
          - CANCELED
      required:
      - productId
      - quantity
      - stage
    ItemTier:
      type: object
      description: One wine's limits in an access tier.
      properties:
        perCustomer:
          type: integer
          format: int32
          description: "The purchase limit per customer, in units."
          maximum: 999
          minimum: 1
        quantity:
          type: integer
          format: int32
          description: The units on sale until the next tier opens.
          maximum: 1000000
          minimum: 1
    KeptWine:
      type: object
      description: A product whose import could not be fully undone.
      properties:
        fields:
          type: array
          description: The fields that were not restored; empty for a new product.
          items:
            type: string
        id:
          type: string
          format: uuid
          description: The product ID.
        reason:
          type: string
          description: Why the product was kept.
          enum:
          - ORDERED
          - IN_SALE
          - EDITED
          - STOCK_CHANGED
          - REORDERED
          - SKU_TAKEN
        title:
          type: string
          description: The product title.
      required:
      - fields
      - id
      - reason
      - title
    LanguagesForm:
      type: object
      description: The language settings to save.
      properties:
        offered:
          type: array
          description: "The languages to offer, default language first."
          items:
            type: string
            enum:
            - ko
            - en
            - fr
          maxItems: 50
          minItems: 1
      required:
      - offered
    LatePayment:
      type: object
      description: An offline payment received after the order expired.
      properties:
        amount:
          type: integer
          format: int64
          description: "The amount received, in minor units of the shop's currency."
          exclusiveMinimum: 0
          maximum: 1000000000000
        id:
          type: string
          format: uuid
          description: "A client-generated entry ID, which makes the request idempotent."
        means:
          type: string
          description: How the money was paid.
          enum:
          - CASH
          - CARD
          - TRANSFER
      required:
      - amount
      - id
      - means
    LatestBillingAddress:
      type: object
      description: The caller's most recent billing address.
      properties:
        address:
          $ref: "#/components/schemas/BillingAddress"
          description: The billing address; absent if the caller has never set one.
    Leftover:
      type: object
      description: The destination of an allocation's unclaimed units.
      properties:
        targetReleaseId:
          type: string
          format: uuid
          description: "The ID of the target release, which must sell the same product;\
            \ `RELEASE` only."
        to:
          type: string
          description: "The destination: `SALE` for general sale, `RELEASE` for a\
            \ release, or `STAFF` to keep the units reserved for staff to grant."
          enum:
          - SALE
          - RELEASE
          - STAFF
      required:
      - to
    LegalNotice:
      type: object
      description: The official version of a prescribed notice.
      properties:
        content:
          $ref: "#/components/schemas/LocalizedText"
          description: "The text in each language or, for artwork, the image's file\
            \ name."
        kind:
          type: string
          description: The notice.
          enum:
          - LEGAL_GUARANTEE
          - SALE_TO_MINORS
          - HEALTH_WARNING
      required:
      - content
      - kind
    LegalNoticeForm:
      type: object
      description: The official version of a prescribed notice.
      properties:
        content:
          $ref: "#/components/schemas/ShortText"
          description: "The text or, for artwork, the image name from `POST /api/settings/pictures`."
        kind:
          type: string
          description: The notice.
          enum:
          - LEGAL_GUARANTEE
          - SALE_TO_MINORS
          - HEALTH_WARNING
      required:
      - content
      - kind
    LegalNotices:
      type: object
      description: "The official versions of prescribed notices, as the merchant has\
        \ supplied them."
      properties:
        supplied:
          type: array
          description: "The notices, at most one of each kind."
          items:
            $ref: "#/components/schemas/LegalNotice"
      required:
      - supplied
    LegalText:
      type: object
      description: The terms of sale or privacy policy. Published versions are immutable.
      properties:
        earlierVersions:
          type: array
          description: "The versions previously published in the console, newest first."
          items:
            type: string
        text:
          $ref: "#/components/schemas/LocalizedText"
          description: The text in each language.
        version:
          type: string
          description: "The publication date and a sequence number, such as `2026-12-20.1`.\
            \ On the day of a data loss, the time is appended: `2026-12-20.1-143005`."
      required:
      - earlierVersions
      - text
      - version
    LegalTextForm:
      type: object
      description: "A legal text, by language. Blank lines separate paragraphs, and\
        \ a line starting with `# ` is a heading."
      properties:
        en:
          type: string
          description: The English text.
          maxLength: 60000
          minLength: 0
        fr:
          type: string
          description: The French text.
          maxLength: 40000
          minLength: 0
        ko:
          type: string
          description: The Korean text.
          maxLength: 40000
          minLength: 0
    LegalTextView:
      type: object
      description: A version of the terms of sale or privacy policy.
      properties:
        text:
          $ref: "#/components/schemas/LocalizedText"
          description: The text in each language.
        version:
          type: string
          description: The version of this text.
        versions:
          type: array
          description: "All versions, newest first."
          items:
            type: string
      required:
      - text
      - version
      - versions
    LegalTexts:
      type: object
      description: "The current legal texts. For a text never published in the console,\
        \ the shop serves the file in `winemall.shop.texts` or a template."
      properties:
        privacy:
          $ref: "#/components/schemas/LegalText"
          description: The privacy policy; absent if never published.
        terms:
          $ref: "#/components/schemas/LegalText"
          description: The terms of sale; absent if never published.
    LimitsForm:
      type: object
      description: The limits on unpaid orders and backorders to save.
      properties:
        backorderUnitsMax:
          type: integer
          format: int32
          description: The maximum number of units of one product across a customer's
            backorders.
          maximum: 100000
          minimum: 1
        bottlesMax:
          type: integer
          format: int32
          description: The maximum number of bottles across a customer's unpaid orders;
            0 for no limit.
          maximum: 100000
          minimum: 0
        lapsedOrdersMax:
          type: integer
          format: int32
          description: The maximum number of orders that may end unpaid within `pause`;
            0 for no limit.
          maximum: 1000
          minimum: 0
        pause:
          type: string
          format: duration
          description: "How long a customer who reaches `lapsedOrdersMax` cannot order,\
            \ as an ISO 8601 duration; counted from the end of the first of those\
            \ orders."
          x-maximum: PT168H
          x-minimum: PT1M
      required:
      - backorderUnitsMax
      - bottlesMax
      - lapsedOrdersMax
      - pause
    Line:
      type: object
      description: A line item in a new order.
      properties:
        expectedPrice:
          type: integer
          format: int64
          description: "The unit price shown to the customer, in minor units of the\
            \ shop's currency."
          minimum: 0
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases).
          maximum: 999
          minimum: 1
      required:
      - productId
      - quantity
    LineView:
      type: object
      description: An order line item.
      properties:
        amount:
          type: integer
          format: int64
          description: "The line total before discount, in minor units of the shop's\
            \ currency."
        discount:
          type: integer
          format: int64
          description: "The line's share of the order discount, in minor units of\
            \ the shop's currency."
        expectedPrice:
          type: integer
          format: int64
          description: "The unit price shown to the customer, in minor units of the\
            \ shop's currency; present only if it was lower than the actual price."
        name:
          type: string
          description: The product title in English.
        nameFr:
          type: string
          description: The product title in French.
        nameKo:
          type: string
          description: The product title in Korean.
        packSize:
          type: integer
          format: int32
          description: The number of bottles per unit; absent for single bottles.
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases).
        unitPrice:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency."
      required:
      - amount
      - discount
      - productId
      - quantity
      - unitPrice
    LinkSignUp:
      type: object
      description: The details of the account that a login link creates.
      properties:
        locale:
          type: string
          description: The preferred language.
          enum:
          - ko
          - en
          - fr
        marketing:
          type: boolean
          description: Whether the customer opted in to marketing emails.
        name:
          type: string
          description: The customer's name.
          maxLength: 100
          minLength: 1
        proof:
          type: string
          description: "The ALTCHA proof-of-work payload, after a `PROOF_REQUIRED`\
            \ response."
          maxLength: 1000
          minLength: 0
      required:
      - locale
      - name
    Listed:
      type: object
      description: A discrepancy found by payment reconciliation.
      properties:
        acknowledged:
          type: boolean
          description: Whether staff have acknowledged the discrepancy.
        amount:
          type: integer
          format: int64
          description: "The amount recorded by the shop, in minor units of the shop's\
            \ currency."
        foundAt:
          type: string
          format: date-time
          description: When the discrepancy was detected.
        kind:
          type: string
          description: "The discrepancy type. `UNKNOWN_HERE`: the shop has no record\
            \ of the payment. `MONEY_MISSING`: the provider has no funds for a paid\
            \ order. `MONEY_RETURNED`: the provider refunded an order that still counts\
            \ as paid. `MONEY_LEFT`: the provider holds funds that it should not."
          enum:
          - UNKNOWN_HERE
          - MONEY_MISSING
          - MONEY_RETURNED
          - MONEY_LEFT
          - AMOUNT_DIFFERS
          - CURRENCY_DIFFERS
        orderId:
          type: string
          format: uuid
          description: The order ID.
        providerAmount:
          type: integer
          format: int64
          description: "The amount recorded by the provider, in minor units."
        providerStatus:
          type: string
          description: The payment status at the provider.
          enum:
          - NONE
          - AUTHORIZED
          - CAPTURED
          - RETURNED
        reference:
          type: string
          description: The provider's payment ID.
        status:
          type: string
          description: The payment status in the shop; absent if the shop has no payment
            for the order.
          enum:
          - AUTHORIZING
          - FAILED
          - AUTHORIZED
          - CAPTURING
          - CAPTURED
          - RETURNING
          - RETURNED
      required:
      - acknowledged
      - amount
      - foundAt
      - kind
      - orderId
      - providerAmount
      - providerStatus
    ListedCustomer:
      type: object
      description: A customer directory entry.
      properties:
        account:
          $ref: "#/components/schemas/Account"
          description: The customer's account.
        spending:
          $ref: "#/components/schemas/Spending"
          description: The customer's purchase totals.
      required:
      - account
      - spending
    ListedShare:
      type: object
      description: A customer on an allocation list.
      properties:
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        declined:
          type: boolean
          description: Whether the customer declined the offer.
        email:
          type: string
          description: The customer's email address; absent if the account was deleted.
        granted:
          type: integer
          format: int32
          description: The requested units that were granted.
        grantedManually:
          type: integer
          format: int32
          description: The units granted manually by staff.
        items:
          type: array
          description: "The share of each wine, in sale item order."
          items:
            $ref: "#/components/schemas/ShareView"
        name:
          type: string
          description: The customer's name; absent if the account was deleted.
        orders:
          type: array
          description: The customer's orders from the allocation.
          items:
            $ref: "#/components/schemas/ShareOrder"
        quantity:
          type: integer
          format: int32
          description: The units offered.
        requested:
          type: integer
          format: int32
          description: The additional units requested.
        taken:
          type: integer
          format: int32
          description: The units ordered from the share.
      required:
      - customerId
      - declined
      - granted
      - grantedManually
      - orders
      - quantity
      - requested
      - taken
    Localized:
      type: object
      description: "The translations of a product's country, region, grapes, food\
        \ pairings and critics."
      properties:
        en:
          $ref: "#/components/schemas/Names"
          description: The names in English.
        fr:
          $ref: "#/components/schemas/Names"
          description: The names in French.
        ko:
          $ref: "#/components/schemas/Names"
          description: The names in Korean.
      required:
      - en
      - ko
    LocalizedText:
      type: object
      description: "A localised text, by language code. For a missing language, use\
        \ English, or else the first one."
      properties:
        en:
          type: string
          description: The text in English.
        fr:
          type: string
          description: The text in French.
        ko:
          type: string
          description: The text in Korean.
    LogView:
      type: object
      description: A saga log entry.
      properties:
        actor:
          type: string
          description: The operator who performed the action.
        at:
          type: string
          format: date-time
          description: The time of the entry.
        attempt:
          type: integer
          format: int32
          description: "The command's attempt number, starting at 1."
        commandId:
          type: string
          description: The ID of the related command.
        direction:
          type: string
          description: Whether the step was executed or compensated.
          enum:
          - FORWARD
          - COMPENSATE
        kind:
          type: string
          description: The entry type.
          enum:
          - PLACED
          - COMMAND
          - RESENT
          - REPLY
          - STALE_REPLY
          - OVERDUE
          - OPERATOR
          - ORDER
          - OUTCOME
        message:
          $ref: "#/components/schemas/Message"
          description: The reply or event that was received.
        messageType:
          type: string
          description: "The type of the message that was sent or received, if any."
        note:
          type: string
          description: The operator's note.
        reason:
          type: string
          description: "The cancellation reason, if any."
          enum:
          - STOCK_OUT
          - PROMO_CODE_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_POS
        service:
          type: string
          description: The service that the orchestrator exchanged the message with.
        state:
          type: string
          description: The saga state after this entry.
          enum:
          - ORDER_PENDING
          - CHECK_COUPON
          - CHECK_STOCK
          - AWAIT_STOCK
          - APPLY_COUPON
          - ORDER_COMPLETED
          - COMMIT_STOCK
          - ORDER_PAID
          - ROLLBACK_COMMIT
          - ROLLBACK_COUPON
          - ROLLBACK_STOCK
          - ORDER_CANCELED
        step:
          type: string
          description: The saga step name.
      required:
      - at
      - kind
      - state
    LoggedAction:
      type: object
      description: "An allocation log entry, with the current status of its order."
      properties:
        action:
          type: string
          description: The action type.
          enum:
          - ALLOTTED
          - LISTED
          - UNLISTED
          - OPENED
          - TAKEN
          - DECLINED
          - REQUESTED
          - REMINDED
          - ENDED
          - GRANTED
          - GRANTED_MANUALLY
          - RETURNED
        at:
          type: string
          format: date-time
          description: When the action occurred.
        customerId:
          type: string
          format: uuid
          description: "The affected customer's ID, if any."
        number:
          type: integer
          format: int64
          description: "The gapless sequence number, starting at 1."
        orderId:
          type: string
          format: uuid
          description: "The related order's ID, if any."
        orderStatus:
          type: string
          description: The current order status.
          enum:
          - PENDING
          - BACKORDERED
          - NOTPAYED
          - PAYING
          - PREPARING
          - SHIPPING
          - DELIVERED
          - READY
          - COLLECTED
          - STOCK_OUT
          - TIMEOUT
          - CANCELLED
        quantity:
          type: integer
          format: int32
          description: The number of units involved.
        staff:
          type: string
          description: "The staff member who performed the action, if any."
      required:
      - action
      - at
      - number
      - quantity
    Login:
      type: object
      description: A login session.
      properties:
        active:
          type: boolean
          description: False if the session has ended or expired.
        at:
          type: string
          format: date-time
          description: When the user logged in.
        current:
          type: boolean
          description: Whether this request belongs to the session.
        endedAt:
          type: string
          format: date-time
          description: When the session was ended.
        id:
          type: string
          format: uuid
          description: The session ID.
        provider:
          type: string
          description: "The login provider used, if any."
        refreshedAt:
          type: string
          format: date-time
          description: When the session was last refreshed.
        userAgent:
          type: string
          description: The `User-Agent` header sent at login.
      required:
      - active
      - at
      - current
      - id
    LoginLinkRequest:
      type: object
      description: A request for a login link.
      properties:
        email:
          type: string
          format: email
          description: The email address.
          maxLength: 254
        locale:
          type: string
          description: The language of the email if the address has no account.
          enum:
          - ko
          - en
          - fr
      required:
      - email
    LoginLinkToken:
      type: object
      description: A request to log in with a link.
      properties:
        signUp:
          $ref: "#/components/schemas/LinkSignUp"
          description: The new account's details; ignored if the address has an account.
        token:
          type: string
          format: password
          description: The token from the emailed link.
      required:
      - token
    LoginProvider:
      type: object
      description: An OpenID Connect login provider.
      properties:
        id:
          type: string
          description: The provider ID.
        name:
          type: string
          description: The display name.
        nameKo:
          type: string
          description: The display name in Korean.
      required:
      - id
      - name
      - nameKo
    Lookup:
      type: object
      description: A bulk user lookup.
      properties:
        emails:
          type: array
          description: The email addresses to look up.
          items:
            type: string
          maxItems: 1000
          minItems: 0
          x-nullable: true
        ids:
          type: array
          description: The user IDs to look up.
          items:
            type: string
            format: uuid
          maxItems: 1000
          minItems: 0
          x-nullable: true
    LostInvoices:
      type: object
      description: A period whose invoices and credit notes may have been lost after
        customers received them.
      properties:
        from:
          type: string
          format: date-time
          description: The start of the period.
        lastNumber:
          type: string
          description: The number of the last surviving document issued before the
            loss.
        until:
          type: string
          format: date-time
          description: The end of the period.
      required:
      - from
      - until
    LotReceipt:
      type: object
      description: A signed proof of entry in a draw.
      properties:
        receipt:
          type: string
          description: "The receipt, as a compact JWS."
      required:
      - receipt
    MarkdownText:
      type: object
      description: "Markdown, by language. HTML is displayed as text."
      properties:
        en:
          type: string
          description: The English text.
          maxLength: 10000
          minLength: 0
        fr:
          type: string
          description: The French text.
          maxLength: 10000
          minLength: 0
        ko:
          type: string
          description: The Korean text.
          maxLength: 10000
          minLength: 0
    MarketingChoice:
      type: object
      description: An entry in a customer's marketing consent history.
      properties:
        agreed:
          type: boolean
          description: "True if consent was given, false if it was withdrawn."
        decidedAt:
          type: string
          format: date-time
          description: When the decision was made.
        source:
          type: string
          description: Where the decision came from.
          enum:
          - SIGN_UP
          - ACCOUNT
          - LINK
          - STAFF
          - IMPORT
          - AGE_CHECK
      required:
      - agreed
      - decidedAt
      - source
    MarketingConsentChange:
      type: object
      description: A marketing consent update.
      properties:
        agreed:
          type: boolean
          description: "True to give consent, false to withdraw it."
      required:
      - agreed
    MatchingUsers:
      type: object
      description: The users that match a filter.
      properties:
        ids:
          type: array
          description: The user IDs.
          items:
            type: string
            format: uuid
        total:
          type: integer
          format: int64
          description: "The total number of matches, regardless of `limit`, but at\
            \ most `countLimit`."
      required:
      - ids
      - total
    MenuLabel:
      type: object
      description: "A menu label, by language."
      properties:
        en:
          type: string
          description: The English text.
          maxLength: 40
          minLength: 0
        fr:
          type: string
          description: The French text.
          maxLength: 40
          minLength: 0
        ko:
          type: string
          description: The Korean text.
          maxLength: 40
          minLength: 0
    Merchant:
      type: object
      description: "The seller's business details, shown on every page and in every\
        \ email. All fields are absent in a new shop."
      properties:
        address:
          type: string
          description: The business address.
        businessNumber:
          type: string
          description: The business registration number.
        email:
          type: string
          description: The contact email address.
        mailOrderNumber:
          type: string
          description: The Korean mail-order registration number.
        name:
          type: string
          description: The seller's legal name.
        phone:
          type: string
          description: The contact phone number.
        representative:
          type: string
          description: The business's legal representative.
    MerchantForm:
      type: object
      description: The business details to save. The required fields depend on the
        shop's country.
      properties:
        address:
          type: string
          description: The business address.
          maxLength: 300
          minLength: 0
        businessNumber:
          type: string
          description: The business registration number.
          maxLength: 60
          minLength: 0
        email:
          type: string
          format: email
          description: The business's contact email address.
          maxLength: 254
          minLength: 0
        mailOrderNumber:
          type: string
          description: The Korean mail-order registration number.
          maxLength: 60
          minLength: 0
        name:
          type: string
          description: The legal business name.
          maxLength: 100
          minLength: 0
          pattern: "^(?:[^\\x00-\\x1f]*)$"
        phone:
          type: string
          description: The contact phone number.
          maxLength: 40
          minLength: 0
        representative:
          type: string
          description: The business's legal representative.
          maxLength: 100
          minLength: 0
    Message:
      description: "A Kafka message payload. `docs/reference/asyncapi.yaml` lists\
        \ the message types by class name, so renaming a class is a breaking change."
    MessageView:
      type: object
      description: A Kafka message that a saga would send.
      properties:
        message:
          $ref: "#/components/schemas/Message"
          description: The message payload.
        messageId:
          type: string
          description: The message ID.
        messageType:
          type: string
          description: The message type.
        topic:
          type: string
          description: The destination topic.
      required:
      - message
      - messageId
      - messageType
      - topic
    Minute:
      type: object
      description: The outcomes of the sagas that ended in one minute.
      properties:
        at:
          type: string
          format: date-time
          description: The start of the minute.
        cancelled:
          type: integer
          format: int64
          description: The number of orders cancelled for any other reason.
        notPaidInTime:
          type: integer
          format: int64
          description: The number of orders whose payment deadline expired.
        outOfStock:
          type: integer
          format: int64
          description: The number of orders cancelled for lack of stock.
        paid:
          type: integer
          format: int64
          description: The number of paid orders.
      required:
      - at
      - cancelled
      - notPaidInTime
      - outOfStock
      - paid
    MissingTerm:
      type: object
      description: An untranslated name used by products.
      properties:
        kind:
          type: string
          description: The term type.
          enum:
          - COUNTRY
          - REGION
          - GRAPE
          - FOOD
          - CRITIC
        name:
          type: string
          description: The untranslated name.
        wines:
          type: integer
          format: int32
          description: The number of products that use the name.
      required:
      - kind
      - name
      - wines
    MoneyEntry:
      type: object
      description: An offline payment or repayment recorded by staff. A mistaken entry
        is voided and remains visible.
      properties:
        amount:
          type: integer
          format: int64
          description: "The amount, in minor units of the shop's currency; always\
            \ positive."
        at:
          type: string
          format: date-time
          description: When the entry was recorded.
        bookedOn:
          type: string
          format: date
          description: "The bank's booking date, if the entry comes from a bank statement."
        by:
          type: string
          description: The name of the staff member who recorded the entry.
        id:
          type: string
          format: uuid
          description: The entry ID.
        kind:
          type: string
          description: Whether the money was received or paid back.
          enum:
          - RECEIVED
          - REPAID
        means:
          type: string
          description: How the money was paid.
          enum:
          - CASH
          - CARD
          - TRANSFER
        reversedOn:
          type: string
          format: date
          description: The booking date of a reversal that may have taken this money
            back. The order is on hold until staff void the entry or release the hold.
        withdrawnAt:
          type: string
          format: date-time
          description: When the entry was voided.
        withdrawnBy:
          type: string
          description: The name of the staff member who voided the entry.
      required:
      - amount
      - at
      - by
      - id
      - kind
      - means
    MovementView:
      type: object
      description: A stock ledger entry.
      properties:
        at:
          type: string
          format: date-time
          description: When the movement was recorded.
        id:
          type: integer
          format: int64
          description: The movement ID.
        kind:
          type: string
          description: "The movement type. `POS` is a POS sale; `SHORT` is stock taken\
            \ from paid orders for a POS sale, or returned to them if negative."
          enum:
          - INITIAL
          - RECEIVED
          - SOLD
          - RETURNED
          - CORRECTED
          - POS
          - SHORT
        quantity:
          type: integer
          format: int32
          description: The change in units on hand.
        reason:
          type: string
          description: The reason for a correction.
        recordedBy:
          type: string
          description: The staff member or API key that recorded the movement.
        reference:
          type: string
          description: "The reference of the cause, such as an order or receipt."
      required:
      - at
      - id
      - kind
      - quantity
      - reference
    NamedRow:
      type: object
      description: A row of a customer import.
      properties:
        email:
          type: string
          description: The email address.
        row:
          type: integer
          format: int32
          description: "The spreadsheet row number, starting at 1."
      required:
      - email
      - row
    Names:
      type: object
      description: A product's terms in one language.
      properties:
        country:
          type: string
          description: The country name.
        critics:
          type: array
          description: "The critic of each score, in the order of `scores`."
          items:
            type: string
        grapes:
          type: array
          description: The grape varieties.
          items:
            type: string
        pairings:
          type: array
          description: The food pairings.
          items:
            type: string
        region:
          type: string
          description: The region name.
      required:
      - country
      - critics
      - grapes
      - pairings
      - region
    NewAcknowledgement:
      type: object
      description: A request to acknowledge a finding.
      properties:
        reason:
          type: string
          description: Why the finding is acceptable.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    NewAddress:
      type: object
      description: A delivery address in a request.
      properties:
        country:
          type: string
          description: The ISO 3166-1 alpha-2 country code; defaults to the shop's
            country.
          pattern: "^(?:[A-Z]{2})$"
        line1:
          type: string
          description: The first address line.
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        line2:
          type: string
          description: The second address line.
          maxLength: 200
          minLength: 0
        phone:
          type: string
          description: "The recipient's phone number, in international format or the\
            \ national format of the destination or the shop's country."
          maxLength: 40
          minLength: 1
          pattern: ^\s*\S
        postalCode:
          type: string
          description: "The postal code, which is normalised to its country's format;\
            \ required unless `GET /api/addresses/rules` lists the country as an exception."
          maxLength: 20
          minLength: 0
        recipient:
          type: string
          description: The recipient's name.
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        town:
          type: string
          description: "The town or city; absent where it is part of the first line,\
            \ as in Korea."
          maxLength: 100
          minLength: 0
      required:
      - line1
      - phone
      - recipient
    NewAllocationRequest:
      type: object
      description: The quantity of an allocation request or grant.
      properties:
        quantity:
          type: integer
          format: int32
          description: The number of units to request or grant.
          maximum: 999
          minimum: 1
      required:
      - quantity
    NewAnnouncementTest:
      type: object
      description: A request to send a test email.
      properties:
        address:
          type: string
          format: email
          description: The recipient's email address.
          maxLength: 254
          minLength: 1
          pattern: ^\s*\S
        language:
          type: string
          description: "The email language: `KO`, `EN` or an additional shop language."
          enum:
          - KO
          - EN
      required:
      - address
      - language
    NewApiKey:
      type: object
      description: A request to create an API key.
      properties:
        expiresAt:
          type: string
          format: date-time
          description: "The expiry time, within ten years; omit for a key that does\
            \ not expire."
        name:
          type: string
          description: The display name.
          maxLength: 100
          minLength: 1
        roles:
          type: array
          description: "The roles to grant: `CELLAR`, `SUPPORT` or `ACCOUNTING`."
          items:
            type: string
            enum:
            - CUSTOMER
            - CELLAR
            - SUPPORT
            - ACCOUNTING
            - ADMIN
      required:
      - name
      - roles
    NewDeadline:
      type: object
      description: A request to extend a payment or pick-up deadline.
      properties:
        until:
          type: string
          format: date-time
          description: "The new deadline, at most 90 days ahead."
      required:
      - until
    NewEntry:
      type: object
      description: A request to enter a sale.
      properties:
        acceptsFewer:
          type: boolean
          description: True to accept fewer units if not enough remain.
        items:
          type: array
          description: The requested wines; use instead of `quantity`.
          items:
            $ref: "#/components/schemas/NewEntryItem"
          x-nullable: true
        quantity:
          type: integer
          format: int32
          description: The units of the sale's first wine; defaults to 1.
          minimum: 1
    NewEntryItem:
      type: object
      description: A wine requested in a sale entry.
      properties:
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units; 0 is equivalent to omitting the wine.
      required:
      - productId
      - quantity
    NewExclusion:
      type: object
      description: A request to exclude a ballot entry.
      properties:
        reason:
          type: string
          description: "The reason, which is emailed to the customer and not published."
          maxLength: 500
          minLength: 1
          pattern: "^(?:[\\P{Cc}\\r\\n]*)$"
      required:
      - reason
    NewFulfilment:
      type: object
      description: The pick-up or delivery choice for an order.
      properties:
        address:
          $ref: "#/components/schemas/NewAddress"
          description: "The address, for delivery."
        note:
          type: string
          description: The delivery instructions for the courier.
          maxLength: 200
          minLength: 0
        storeId:
          type: string
          format: uuid
          description: "The store ID, for pick-up."
        type:
          type: string
          description: The fulfilment method.
          enum:
          - PICKUP
          - DELIVERY
      required:
      - type
    NewGrant:
      type: object
      description: A request to grant allocation units to a customer.
      properties:
        email:
          type: string
          description: The customer's email address.
          maxLength: 254
          minLength: 1
          pattern: ^\s*\S
        quantity:
          type: integer
          format: int32
          description: The number of units to grant.
          maximum: 999
          minimum: 1
      required:
      - email
      - quantity
    NewHoliday:
      type: object
      description: A request to schedule a holiday.
      properties:
        from:
          type: string
          format: date-time
          description: When the holiday starts; defaults to now.
        message:
          $ref: "#/components/schemas/HolidayMessage"
          description: The notice shown to customers.
        until:
          type: string
          format: date-time
          description: "When the shop reopens, at most a year ahead."
      required:
      - message
      - until
    NewMoneyEntry:
      type: object
      description: A request to record an offline payment or repayment.
      properties:
        acceptDifference:
          type: boolean
          description: True to accept an amount that differs from the outstanding
            balance.
        amount:
          type: integer
          format: int64
          description: "The amount, in minor units of the shop's currency."
          exclusiveMinimum: 0
          maximum: 1000000000000
        id:
          type: string
          format: uuid
          description: "A client-generated entry ID, which makes the request idempotent."
        kind:
          type: string
          description: Whether the money was received or paid back.
          enum:
          - RECEIVED
          - REPAID
        means:
          type: string
          description: How the money was paid.
          enum:
          - CASH
          - CARD
          - TRANSFER
      required:
      - amount
      - id
      - kind
      - means
    NewOrder:
      type: object
      description: A request to place an order.
      properties:
        confirmedAge:
          type: integer
          format: int32
          description: "The minimum age that the customer confirmed, in years."
          maximum: 25
          minimum: 18
        fulfilment:
          $ref: "#/components/schemas/NewFulfilment"
          description: The pick-up or delivery choice.
        lines:
          type: array
          description: The line items.
          items:
            $ref: "#/components/schemas/Line"
          maxItems: 20
          minItems: 1
        promoCode:
          type: string
          description: "The code of one of the customer's coupons, or a discount code."
          maxLength: 64
          minLength: 1
        termsVersion:
          type: string
          description: The version of the terms of sale shown to the customer; defaults
            to the current version.
          maxLength: 40
          minLength: 1
        whenOutOfStock:
          type: string
          description: "What to do if stock is insufficient: `CANCEL` (the default),\
            \ or `BACKORDER` to place a backorder."
          enum:
          - CANCEL
          - BACKORDER
      required:
      - lines
    NewOrderNote:
      type: object
      description: A staff note to add.
      properties:
        text:
          type: string
          description: The note.
          maxLength: 2000
          minLength: 1
          pattern: ^\s*\S
      required:
      - text
    NewPasskey:
      type: object
      description: "A passkey registration, from `navigator.credentials.create`."
      properties:
        attestationObject:
          type: string
          description: "The WebAuthn attestation object, in base64url."
          maxLength: 8192
          minLength: 1
          pattern: ^\s*\S
        challenge:
          type: string
          description: "The challenge issued by the server; valid once, for 10 minutes."
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        clientDataJSON:
          type: string
          description: "The WebAuthn client data, in base64url."
          maxLength: 2048
          minLength: 1
          pattern: ^\s*\S
        name:
          type: string
          description: The passkey's display name.
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
      required:
      - attestationObject
      - challenge
      - clientDataJSON
      - name
    NewPayment:
      type: object
      description: A request to pay an order online.
      properties:
        expectedTotal:
          type: integer
          format: int64
          description: "The total that the customer agreed to, in minor units of the\
            \ shop's currency."
        method:
          type: string
          description: The payment type.
          enum:
          - CARD
        token:
          type: string
          description: The payment token issued by the provider.
          maxLength: 2000
          minLength: 1
          pattern: ^\s*\S
      required:
      - method
      - token
    NewPriceChange:
      type: object
      description: A request to preview a bulk price change.
      properties:
        ids:
          type: array
          description: The product IDs.
          items:
            type: string
            format: uuid
          maxItems: 6000
          minItems: 1
        rule:
          $ref: "#/components/schemas/PriceRule"
          description: The pricing rule.
      required:
      - ids
      - rule
    NewProduct:
      type: object
      description: A request to create a product.
      properties:
        abv:
          type: number
          description: "The alcohol by volume, in percent."
          maximum: 60
          minimum: 0
        adManagerEmail:
          type: string
          format: email
          description: The email address notified when advertising should be suspended
            or resumed.
          maxLength: 254
          minLength: 0
        advertised:
          type: boolean
          description: Whether the product is being advertised.
        allergens:
          type: string
          description: The allergen statement from the label.
          maxLength: 200
          minLength: 0
        allergensFr:
          type: string
          description: The `allergens` in French.
          maxLength: 200
          minLength: 0
        allergensKo:
          type: string
          description: The `allergens` in Korean.
          maxLength: 200
          minLength: 0
        barcode:
          type: string
          description: The barcode (GTIN) of the bottle or case; vintages may share
            one.
          pattern: "^(?:\\d{8}|\\d{12,14})$"
        bottleMl:
          type: integer
          format: int32
          description: "The bottle size, in millilitres; 750 for a new product by\
            \ default."
          maximum: 30000
          minimum: 20
        carbohydrate:
          type: number
          description: "The carbohydrate per 100 ml, in grams."
          maximum: 100
          minimum: 0
        country:
          type: string
          description: The country of origin.
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        description:
          type: string
          description: The product description.
          maxLength: 4000
          minLength: 0
        descriptionFr:
          type: string
          description: The `description` in French.
          maxLength: 4000
          minLength: 0
        descriptionKo:
          type: string
          description: The `description` in Korean.
          maxLength: 4000
          minLength: 0
        energyKcal:
          type: integer
          format: int32
          description: "The energy per 100 ml, in kilocalories."
          maximum: 1000
          minimum: 0
        energyKj:
          type: integer
          format: int32
          description: "The energy per 100 ml, in kilojoules."
          maximum: 4000
          minimum: 0
        featured:
          type: boolean
          description: Whether the product is listed first on the home page.
        forSale:
          type: boolean
          description: Whether the product accepts orders while published; true for
            a new product by default.
        grapes:
          type: array
          description: The grape varieties; empty if unknown. Requests may send a
            single name instead of a list.
          items:
            type: string
            maxLength: 60
            minLength: 0
          maxItems: 20
          minItems: 0
          x-nullable: true
        ingredients:
          type: string
          description: The ingredient list.
          maxLength: 4000
          minLength: 0
        ingredientsFr:
          type: string
          description: The `ingredients` in French.
          maxLength: 4000
          minLength: 0
        ingredientsKo:
          type: string
          description: The `ingredients` in Korean.
          maxLength: 4000
          minLength: 0
        initialStock:
          type: integer
          format: int32
          description: The initial number of units on hand; has no effect once the
            product exists.
          maximum: 1000000
          minimum: 0
        lwin:
          type: string
          description: "The Liv-ex Wine Identification Number (LWIN), with 7, 11,\
            \ 16 or 18 digits."
          pattern: "^(?:\\d{7}|\\d{11}|\\d{16}|\\d{18})$"
        name:
          type: string
          description: The wine name.
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        nameFr:
          type: string
          description: The `name` in French.
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        nameKo:
          type: string
          description: The `name` in Korean.
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        nonVintage:
          type: boolean
          description: Whether the wine is a blend of several years.
        packSize:
          type: integer
          format: int32
          description: The number of bottles sold as one unit; 1 for a new product
            by default.
          maximum: 99
          minimum: 1
        pairings:
          type: array
          description: The food pairings.
          items:
            type: string
            maxLength: 60
            minLength: 0
          maxItems: 20
          minItems: 0
          x-nullable: true
        price:
          type: integer
          format: int64
          description: "The price of one bottle or pack, in minor units of the shop's\
            \ currency."
          maximum: 1000000000
          minimum: 1
        producer:
          type: string
          description: The producer name.
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        producerFr:
          type: string
          description: The `producer` in French.
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        producerKo:
          type: string
          description: The `producer` in Korean.
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        region:
          type: string
          description: "The region, with its parts separated by commas; empty if unknown."
          maxLength: 100
          minLength: 0
        reorderPoint:
          type: integer
          format: int32
          description: The number of available units at or below which the product
            is reordered.
          maximum: 1000000
          minimum: 0
        reorderQuantity:
          type: integer
          format: int32
          description: "The number of units per supplier order; without it, the product\
            \ is not reordered."
          maximum: 1000000
          minimum: 1
        scores:
          type: array
          description: The critic scores.
          items:
            $ref: "#/components/schemas/Score"
          maxItems: 10
          minItems: 0
          x-nullable: true
        sku:
          type: string
          description: The merchant's unique stock keeping unit (SKU).
          maxLength: 60
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        status:
          type: string
          description: The publication status; `PUBLISHED` for a new product by default.
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        stockManagerEmail:
          type: string
          format: email
          description: The email address notified when replenishment fails.
          maxLength: 254
          minLength: 0
        sugars:
          type: number
          description: "The sugars per 100 ml, in grams."
          maximum: 100
          minimum: 0
        tastingNote:
          type: string
          description: The tasting note.
          maxLength: 4000
          minLength: 0
        tastingNoteFr:
          type: string
          description: The `tastingNote` in French.
          maxLength: 4000
          minLength: 0
        tastingNoteKo:
          type: string
          description: The `tastingNote` in Korean.
          maxLength: 4000
          minLength: 0
        type:
          type: string
          description: The wine type.
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
        vintage:
          type: integer
          format: int32
          description: The vintage year.
          maximum: 2100
          minimum: 1800
      required:
      - country
      - initialStock
      - name
      - price
      - producer
      - type
    NewQuote:
      type: object
      description: "A request to preview a cancellation, return or refund."
      properties:
        lines:
          type: array
          description: The items to remove.
          items:
            $ref: "#/components/schemas/RequestedLine"
          maxItems: 20
          minItems: 1
        separateFromWithdrawals:
          type: boolean
          description: True if the items are separate from those in open returns;
            staff only.
        withdrawalReason:
          type: string
          description: The return reason to assume.
          enum:
          - CHANGED_MIND
          - DAMAGED
          - FAULTY
          - WRONG_WINE
      required:
      - lines
    NewRefund:
      type: object
      description: A request to refund items or an amount.
      properties:
        amount:
          type: integer
          format: int64
          description: "The refund amount, in minor units of the shop's currency;\
            \ defaults to the cost of the items."
          minimum: 1
        forDelivery:
          type: boolean
          description: True to apply the amount to the delivery cost.
        forProductId:
          type: string
          format: uuid
          description: "The ID of the product that the amount applies to. Without\
            \ this field or `forDelivery`, the amount is spread across all wines."
        lines:
          type: array
          description: The items to refund; omit for an amount-only refund.
          items:
            $ref: "#/components/schemas/RequestedLine"
          maxItems: 20
          minItems: 1
          x-nullable: true
        message:
          type: string
          description: "A message for the customer, shown on the order page and in\
            \ the email."
          maxLength: 500
          minLength: 0
        reason:
          type: string
          description: "An internal note, visible only to staff."
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
        restock:
          type: boolean
          description: Whether to return the items to stock.
        separateFromWithdrawals:
          type: boolean
          description: True if the items are separate from those in open returns.
        withdrawalReason:
          type: string
          description: "The return reason for all items. By default, items in an open\
            \ return keep the customer's reason, and others count as the shop's fault."
          enum:
          - CHANGED_MIND
          - DAMAGED
          - FAULTY
          - WRONG_WINE
      required:
      - reason
      - restock
    NewReplacement:
      type: object
      description: A request to replace items free of charge.
      properties:
        lines:
          type: array
          description: The items to replace.
          items:
            $ref: "#/components/schemas/RequestedLine"
          maxItems: 20
          minItems: 1
      required:
      - lines
    NewSale:
      type: object
      description: "A request to create a release, allocation or ballot."
      properties:
        arrivalsPerSecond:
          type: integer
          format: int32
          description: "The entry queue's admission rate, in customers per second,\
            \ or 0 for no limit; defaults to 2,000."
          maximum: 1000000
          minimum: 0
        ballot:
          $ref: "#/components/schemas/BallotForm"
          description: The schedule and rules; ballots only.
        endsAt:
          type: string
          format: date-time
          description: When the sale ends.
        hasWaitlist:
          type: boolean
          description: Whether customers can join a waitlist once the release sells
            out; defaults to false.
        items:
          type: array
          description: "The wines on offer; use instead of `productId`, `quantity`\
            \ and `price`."
          items:
            $ref: "#/components/schemas/NewSaleItem"
          maxItems: 12
          minItems: 1
          x-nullable: true
        kind:
          type: string
          description: The sale type; defaults to a release.
          enum:
          - RELEASE
          - ALLOCATION
          - BALLOT
        leftover:
          $ref: "#/components/schemas/Leftover"
          description: The destination of the allocation's unclaimed units.
        message:
          type: string
          description: The message included in offers; allocations only.
          maxLength: 2000
          minLength: 0
        minimumBottles:
          type: integer
          format: int32
          description: "The minimum order size in bottles, if any."
          maximum: 999
          minimum: 0
        name:
          type: string
          description: The sale name.
          maxLength: 200
          minLength: 1
          pattern: "^(?:\\P{Cc}*)$"
        paymentMethods:
          type: array
          description: The accepted payment methods; defaults to the shop's methods.
          items:
            $ref: "#/components/schemas/PaymentMethodForm"
          x-nullable: true
        paymentWindow:
          type: string
          format: duration
          description: "The payment window for waitlist, ballot, allocation request\
            \ and staff-placed orders, as an ISO 8601 duration; defaults to the shop's\
            \ setting."
        perCustomer:
          type: integer
          format: int32
          description: "The purchase limit per customer, in units; defaults to 1."
          maximum: 999
          minimum: 1
        price:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency; defaults\
            \ to the list price."
          maximum: 1000000000000
          minimum: 1
        productId:
          type: string
          format: uuid
          description: "The product ID, for a single-wine sale."
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases) in the sale.
          maximum: 1000000
          minimum: 1
        safeguards:
          $ref: "#/components/schemas/Safeguards"
          description: The protection against bots and duplicate accounts.
        startsAt:
          type: string
          format: date-time
          description: When the sale is scheduled to start.
        story:
          $ref: "#/components/schemas/StoryForm"
          description: The sale's promotional text and image.
        tiers:
          type: array
          description: "The access tiers, in opening order. Without tiers, the sale\
            \ opens to all customers at once."
          items:
            $ref: "#/components/schemas/Tier"
          maxItems: 10
          minItems: 0
          x-nullable: true
      required:
      - endsAt
      - name
      - startsAt
    NewSaleCancellation:
      type: object
      description: A request to cancel a sale.
      properties:
        message:
          type: string
          description: The cancellation message sent to customers.
          maxLength: 500
          minLength: 1
          pattern: "^(?:[\\P{Cc}\\r\\n]*)$"
      required:
      - message
    NewSaleItem:
      type: object
      description: A wine to offer in a sale.
      properties:
        perCustomer:
          type: integer
          format: int32
          description: "The purchase limit per customer, in units; defaults to the\
            \ sale's limit."
          maximum: 999
          minimum: 1
        price:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency; defaults\
            \ to the list price."
          maximum: 1000000000000
          minimum: 1
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases) in the sale.
          maximum: 1000000
          minimum: 1
        tiers:
          type: array
          description: "The wine's limits, one element per sale tier; defaults to\
            \ the limits of the sale's tiers."
          items:
            $ref: "#/components/schemas/ItemTier"
          maxItems: 10
          minItems: 0
          x-nullable: true
      required:
      - productId
      - quantity
    NewShare:
      type: object
      description: A row of a new allocation list. Validation errors identify the
        row by number.
      properties:
        email:
          type: string
          description: The customer's email address.
        quantities:
          type: array
          description: "The units of each wine, in sale item order; use instead of\
            \ `quantity`."
          items:
            type: integer
            format: int32
          x-nullable: true
        quantity:
          type: integer
          format: int32
          description: The units offered; 0 lets the customer only make an allocation
            request.
      required:
      - email
    NewShipment:
      type: object
      description: A request to create or correct a shipment.
      properties:
        carrier:
          type: string
          description: The carrier name.
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        moreTrackingNumbers:
          type: array
          description: The tracking numbers of additional parcels.
          items:
            type: string
            maxLength: 100
            minLength: 0
          maxItems: 49
          minItems: 0
          x-nullable: true
        rejectUsedNumbers:
          type: boolean
          description: True to reject a tracking number already used for another customer
            or address.
        trackingNumber:
          type: string
          description: The first parcel's tracking number.
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
      required:
      - carrier
      - trackingNumber
    NewTerm:
      type: object
      description: "A request to save a custom term. Names cannot contain commas,\
        \ which are used as separators."
      properties:
        en:
          type: string
          description: The name in English.
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^,]*)$"
        fr:
          type: string
          description: The name in French.
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^,]*)$"
        kind:
          type: string
          description: The term type.
          enum:
          - COUNTRY
          - REGION
          - GRAPE
          - FOOD
          - CRITIC
        ko:
          type: string
          description: The name in Korean.
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^,]*)$"
        others:
          type: array
          description: The aliases accepted in input and search.
          items:
            type: string
            maxLength: 60
            minLength: 0
            pattern: "^(?:[^,]*)$"
          maxItems: 10
          minItems: 0
          x-nullable: true
        under:
          type: string
          description: "The name of an existing parent term, in any language."
          maxLength: 60
          minLength: 0
      required:
      - en
      - kind
      - ko
    NewTestEmail:
      type: object
      description: A request to send a test email.
      properties:
        address:
          type: string
          format: email
          description: The recipient's email address.
          maxLength: 254
          minLength: 1
          pattern: ^\s*\S
        language:
          type: string
          description: "The email language: `KO`, `EN` or an additional shop language."
          enum:
          - KO
          - EN
      required:
      - address
      - language
    NewUnpaidLimit:
      type: object
      description: A request to raise a customer's limit on unpaid bottles.
      properties:
        bottlesMax:
          type: integer
          format: int32
          description: "The new limit in bottles, which must exceed the shop-wide\
            \ limit."
          maximum: 100000
          minimum: 1
      required:
      - bottlesMax
    NewWriteOff:
      type: object
      description: A request to write off a sale's stock.
      properties:
        quantity:
          type: integer
          format: int32
          description: The number of units to write off.
          maximum: 1000000
          minimum: 1
        reason:
          type: string
          description: The reason recorded in the stock ledger.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - quantity
      - reason
    Note:
      type: object
      description: An operator's note on a saga action.
      properties:
        reason:
          type: string
          description: "The internal reason, recorded in the saga log."
          maxLength: 500
          minLength: 0
    NoticeView:
      type: object
      description: A notice that the law of the shop's country prescribes.
      properties:
        content:
          $ref: "#/components/schemas/LocalizedText"
          description: "The official text in each language or, for artwork, the image's\
            \ URL path."
        display:
          type: string
          description: "How to show it: as `TEXT`, as a full-width `BANNER`, or as\
            \ `EXPANDABLE` artwork that its title opens."
          enum:
          - TEXT
          - BANNER
          - EXPANDABLE
        kind:
          type: string
          description: The notice.
          enum:
          - LEGAL_GUARANTEE
          - SALE_TO_MINORS
          - HEALTH_WARNING
        link:
          $ref: "#/components/schemas/LocalizedText"
          description: "The URL that the artwork links to, in each language."
        title:
          $ref: "#/components/schemas/LocalizedText"
          description: "The label and the artwork's text alternative, in each language."
      required:
      - content
      - display
      - kind
      - title
    NoticesForm:
      type: object
      description: The prescribed notices to publish.
      properties:
        supplied:
          type: array
          description: All notices; omitted notices are removed.
          items:
            $ref: "#/components/schemas/LegalNoticeForm"
          maxItems: 10
          minItems: 0
      required:
      - supplied
    OfOrder:
      type: object
      description: A payment dispute with its order ID.
      properties:
        amount:
          type: integer
          format: int64
          description: "The disputed amount, in minor units of the shop's currency."
        id:
          type: string
          description: "The provider's dispute ID, unique within the payment."
        openedAt:
          type: string
          format: date-time
          description: When the dispute was opened.
        orderId:
          type: string
          format: uuid
          description: The order ID.
        reason:
          type: string
          description: The reason reported by the provider.
        respondBy:
          type: string
          format: date-time
          description: "The deadline for submitting evidence, if the provider sets\
            \ one."
        status:
          type: string
          description: "The dispute status. `LOST` means a chargeback, and `CLOSED`\
            \ that the shop keeps the payment."
          enum:
          - OPEN
          - LOST
          - CLOSED
      required:
      - amount
      - id
      - openedAt
      - orderId
      - reason
      - status
    Offenders:
      type: object
      description: The violations of an audit rule.
      properties:
        named:
          type: array
          description: "The details of the first violations, as text."
          items:
            type: string
        total:
          type: integer
          format: int64
          description: The total number of violations.
        violations:
          type: array
          description: The first violations found.
          items:
            $ref: "#/components/schemas/Violation"
      required:
      - named
      - total
      - violations
    Offered:
      type: object
      description: The shop's fulfilment options.
      properties:
        delivery:
          type: boolean
          description: Whether delivery is offered.
        deliveryCost:
          type: integer
          format: int64
          description: "The domestic delivery cost for one bottle, in minor units\
            \ of the shop's currency."
        deliveryDays:
          type: integer
          format: int32
          description: "The longest domestic delivery time, in working days; absent\
            \ if the shop states none."
        deliveryFreeFrom:
          type: integer
          format: int64
          description: "The free delivery threshold, in minor units of the shop's\
            \ currency; absent if there is none."
        deliveryVaries:
          type: boolean
          description: Whether the cost depends on the destination or the number of
            bottles.
        pickup:
          type: boolean
          description: Whether pick-up is offered.
      required:
      - delivery
      - deliveryCost
      - deliveryVaries
      - pickup
    OfferedMethod:
      type: object
      description: A payment method enabled for the shop or a sale.
      properties:
        groupIds:
          type: array
          description: The IDs of the customer groups that may use it; empty for all
            customers.
          items:
            type: string
            format: uuid
        method:
          type: string
          description: The payment method.
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      required:
      - groupIds
      - method
    OfferedRepair:
      type: object
      description: A preview of a repair.
      properties:
        name:
          type: string
          description: The repair name.
        service:
          type: string
          description: The service that offers the repair.
        steps:
          type: array
          description: The steps that the repair would perform.
          items:
            $ref: "#/components/schemas/RepairStep"
        title:
          $ref: "#/components/schemas/LocalizedText"
          description: The display title.
        version:
          type: string
          description: A version that changes whenever the steps do.
      required:
      - name
      - service
      - steps
      - title
      - version
    OfferedRepairs:
      type: object
      description: The available repairs for a finding.
      properties:
        repairs:
          type: array
          description: The repairs that can run now.
          items:
            $ref: "#/components/schemas/OfferedRepair"
        unavailable:
          type: array
          description: The services that did not respond.
          items:
            type: string
      required:
      - repairs
      - unavailable
    OfferedShare:
      type: object
      description: The allocation share offered to a customer.
      properties:
        declined:
          type: boolean
          description: Whether the customer declined the offer.
        quantity:
          type: integer
          format: int32
          description: The units offered.
        removed:
          type: boolean
          description: Whether staff removed the customer from the list.
      required:
      - declined
      - quantity
      - removed
    OfflinePaymentView:
      type: object
      description: "An order's offline payment: at pick-up or by bank transfer."
      properties:
        entries:
          type: array
          description: The recorded payments and repayments; staff only.
          items:
            $ref: "#/components/schemas/MoneyEntry"
        inDoubt:
          type: boolean
          description: "True while the audit flags the order, even after it has ended;\
            \ staff only."
        method:
          type: string
          description: The offline payment method.
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
        missing:
          type: integer
          format: int64
          description: "The outstanding balance, in minor units of the shop's currency."
        received:
          type: integer
          format: int64
          description: "The amount recorded, less repaid overpayments, in minor units\
            \ of the shop's currency."
        reinstatedAs:
          type: string
          format: uuid
          description: The ID of the order that this expired order's payment moved
            to.
        reinstates:
          type: string
          format: uuid
          description: The ID of the expired order whose late payment moved to this
            order.
        surplus:
          type: integer
          format: int64
          description: "The overpayment that staff must repay, in minor units of the\
            \ shop's currency."
      required:
      - method
      - missing
      - received
      - surplus
    Open:
      type: object
      description: The open sagas in one state.
      properties:
        sagas:
          type: integer
          format: int64
          description: The number of sagas in this state.
        state:
          type: string
          description: The saga state.
          enum:
          - ORDER_PENDING
          - CHECK_COUPON
          - CHECK_STOCK
          - AWAIT_STOCK
          - APPLY_COUPON
          - ORDER_COMPLETED
          - COMMIT_STOCK
          - ORDER_PAID
          - ROLLBACK_COMMIT
          - ROLLBACK_COUPON
          - ROLLBACK_STOCK
          - ORDER_CANCELED
        stuck:
          type: integer
          format: int64
          description: How many of them are stuck.
      required:
      - sagas
      - state
      - stuck
    Opening:
      type: object
      description: "The shop's launch status, which is independent of holidays."
      properties:
        open:
          type: boolean
          description: Whether the merchant has opened the shop.
      required:
      - open
    OpeningForm:
      type: object
      description: The setting that opens or closes the shop.
      properties:
        open:
          type: boolean
          description: Whether the merchant has opened the shop.
      required:
      - open
    OrderCheckout:
      type: object
      description: What a client needs to offer the payment of an order without further
        requests.
      properties:
        addressQuote:
          $ref: "#/components/schemas/AddressQuote"
          description: The delivery cost for the newest saved address; present if
            delivery is preselected and the shop delivers there.
        addressRules:
          $ref: "#/components/schemas/AddressRules"
          description: The rules for the address fields; present if delivery is preselected.
        methods:
          type: array
          description: The payment methods available to the customer.
          items:
            $ref: "#/components/schemas/OrderPaymentMethod"
        saved:
          $ref: "#/components/schemas/SavedChoices"
          description: The choices to preselect; absent if the order already has its
            `fulfilment`.
      required:
      - methods
    OrderInvoices:
      type: object
      description: An order's invoices and billing address.
      properties:
        addressChangeable:
          type: boolean
          description: Whether the caller can set or update the billing address.
        billingAddress:
          $ref: "#/components/schemas/BillingAddress"
          description: "The billing address, if one was set."
        invoices:
          type: array
          description: "The invoices and credit notes, oldest first."
          items:
            $ref: "#/components/schemas/InvoiceView"
        pending:
          type: boolean
          description: Whether another document is about to be issued.
      required:
      - addressChangeable
      - invoices
      - pending
    OrderNote:
      type: object
      description: A staff note on an order.
      properties:
        at:
          type: string
          format: date-time
          description: When the note was added.
        by:
          type: string
          description: The name of the staff member.
        text:
          type: string
          description: The note.
      required:
      - at
      - by
      - text
    OrderPaymentMethod:
      type: object
      description: An available payment method.
      properties:
        method:
          type: string
          description: "The payment method: online (`PROVIDER`), at pick-up, or by\
            \ bank transfer."
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
        within:
          type: string
          format: duration
          description: "The method's payment window, as an ISO 8601 duration; absent\
            \ if the order's deadline is unchanged."
      required:
      - method
    OrderPaymentMethods:
      type: object
      description: An order's payment methods and bank transfer instructions.
      properties:
        account:
          $ref: "#/components/schemas/BankAccount"
          description: The shop's bank account; present if bank transfer is offered
            or selected.
        methods:
          type: array
          description: The available payment methods.
          items:
            $ref: "#/components/schemas/OrderPaymentMethod"
        qrCode:
          $ref: "#/components/schemas/PaymentQrCode"
          description: The payment QR code; present while the order awaits a euro
            transfer to an IBAN.
        reference:
          type: string
          description: The payment reference to quote; present if bank transfer is
            offered or selected.
      required:
      - methods
    OrderTrace:
      type: object
      description: An order's distributed trace.
      properties:
        traceId:
          type: string
          description: The W3C trace ID; absent unless the request was sampled.
        url:
          type: string
          description: The link to the trace; absent unless `winemall.tracing.viewer-url`
            is set.
    OrderView:
      type: object
      description: An order.
      properties:
        addressChangedAt:
          type: string
          format: date-time
          description: When the address or delivery instructions last changed after
            payment.
        bought:
          type: array
          description: All items that were paid for; present once any of them is cancelled
            or refunded.
          items:
            $ref: "#/components/schemas/BoughtLine"
        boxId:
          type: string
          format: uuid
          description: "The ID of the first order in the box, if orders ship together."
        cancellationMessage:
          type: string
          description: The cancellation message from staff to the customer.
        cancellationNote:
          type: string
          description: The internal cancellation note; staff only.
        conditions:
          $ref: "#/components/schemas/AgreedConditions"
          description: The conditions in force when the order was placed; may be absent
            from the response that creates the order.
        confirmedAge:
          type: integer
          format: int32
          description: "The minimum age that the customer confirmed, in years."
        contentsChangedAt:
          type: string
          format: date-time
          description: "When items were removed from the paid order, which must then\
            \ be repacked."
        customerId:
          type: string
          format: uuid
          description: The customer ID; staff only.
        deliveryCost:
          type: integer
          format: int64
          description: "The delivery cost, in minor units of the shop's currency."
        discount:
          type: integer
          format: int64
          description: "The coupon discount, in minor units of the shop's currency."
        fulfilment:
          $ref: "#/components/schemas/Fulfilment"
          description: The pick-up or delivery choice.
        graceEndsAt:
          type: string
          format: date-time
          description: "The end of the grace period; present if a payment was in progress\
            \ at the deadline. `paymentDueAt` moves to this time, and the customer\
            \ cannot extend it."
        hold:
          type: string
          description: "Why fulfilment is blocked. `DISPUTE`: its payment is disputed,\
            \ or the bank reversed its transfer. `REVIEW`: related to another customer's\
            \ order. `BLOCKED_MAILBOX` (staff only): placed with the unconfirmed address\
            \ of a blocked customer. `IN_DOUBT`: flagged by reconciliation or the\
            \ audit. `SHORT`: its stock was sold at the point of sale. `UNPAID`: its\
            \ payment entry was voided."
          enum:
          - TEST_PAYMENT
          - DISPUTE
          - CHARGEBACK
          - REVIEW
          - BLOCKED_MAILBOX
          - IN_DOUBT
          - SHORT
          - UNPAID
        id:
          type: string
          format: uuid
          description: The order ID.
        keptForBox:
          type: integer
          format: int64
          description: "The amount withheld from a cancelled order to cover delivery\
            \ of the rest of its box, in minor units of the shop's currency."
        lines:
          type: array
          description: The current line items. An ended order keeps its last items.
          items:
            $ref: "#/components/schemas/LineView"
        minimumBottles:
          type: integer
          format: int32
          description: The number of bottles that must remain if the customer cancels
            items; absent if there is no minimum.
        offlinePayment:
          $ref: "#/components/schemas/OfflinePaymentView"
          description: The offline payment details; present once payment at pick-up
            or by bank transfer is selected.
        packedAt:
          type: string
          format: date-time
          description: "When the order was packed, which locks its address."
        paymentDueAt:
          type: string
          format: date-time
          description: The payment deadline.
        pickup:
          $ref: "#/components/schemas/PickupView"
          description: The pick-up deadline and handover details.
        pickupCode:
          type: string
          description: "The code to present at the store, for an order that is ready\
            \ or is paid at pick-up; visible only to the customer."
        placedAt:
          type: string
          format: date-time
          description: When the order was placed.
        placedBy:
          type: string
          description: The staff member who placed the order on the customer's behalf.
        position:
          type: integer
          format: int32
          description: "The position in the backorder queue, starting at 1."
        promoCode:
          type: string
          description: The order's promo code.
        promoCodeLapsed:
          type: boolean
          description: True if the order has fallen below its coupon's minimum; otherwise
            absent.
        reason:
          type: string
          description: Why the order ended without being fulfilled.
          enum:
          - STOCK_OUT
          - PROMO_CODE_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_POS
        refunded:
          type: boolean
          description: True if the order was fully refunded after shipment or pick-up;
            otherwise absent.
        replaces:
          type: string
          format: uuid
          description: "The original order's ID, if this is a free replacement."
        saleId:
          type: string
          format: uuid
          description: The sale ID; absent for catalogue orders.
        shipment:
          $ref: "#/components/schemas/ShipmentView"
          description: "The carrier and tracking details, once shipped."
        status:
          type: string
          description: "The order status. `PENDING`: being processed. `BACKORDERED`:\
            \ on backorder. `NOTPAYED`: awaiting payment. `PAYING`: payment in progress.\
            \ `PREPARING`: paid. `SHIPPING`: shipped. `READY`: ready for pick-up."
          enum:
          - PENDING
          - BACKORDERED
          - NOTPAYED
          - PAYING
          - PREPARING
          - SHIPPING
          - DELIVERED
          - READY
          - COLLECTED
          - STOCK_OUT
          - TIMEOUT
          - CANCELLED
        subtotal:
          type: integer
          format: int64
          description: "The item total before discount and delivery, in minor units\
            \ of the shop's currency."
        termsVersion:
          type: string
          description: "The version of the terms of sale shown to the customer, or\
            \ otherwise in force at the time."
        total:
          type: integer
          format: int64
          description: "The order total, in minor units of the shop's currency."
        updatedAt:
          type: string
          format: date-time
          description: When the order last changed.
      required:
      - deliveryCost
      - discount
      - id
      - lines
      - placedAt
      - status
      - subtotal
      - total
      - updatedAt
    OrderWebhook:
      type: object
      description: The request body of a webhook.
      properties:
        data:
          $ref: "#/components/schemas/AboutOrder"
          description: The event payload.
        timestamp:
          type: string
          format: date-time
          description: When the event occurred.
        type:
          type: string
          description: The event type.
          enum:
          - order.backordered
          - order.payment_requested
          - order.updated
          - order.ready
          - order.collected
          - order.shipped
          - order.delivered
          - order.canceled
      required:
      - data
      - timestamp
      - type
    OwnAllocation:
      type: object
      description: An allocation offered to the current customer. Top-level wine fields
        describe the first item.
      properties:
        cancellationMessage:
          type: string
          description: The merchant's cancellation message; present only after cancellation.
        declined:
          type: boolean
          description: Whether the customer declined the offer.
        endsAt:
          type: string
          format: date-time
          description: When the sale ends.
        granted:
          type: integer
          format: int32
          description: The requested units that were granted.
        grantedManually:
          type: integer
          format: int32
          description: The units granted manually by staff.
        items:
          type: array
          description: The wines offered to the customer.
          items:
            $ref: "#/components/schemas/OwnItem"
        message:
          type: string
          description: The merchant's offer message.
        minimumBottles:
          type: integer
          format: int32
          description: "The minimum order size in bottles, if any."
        name:
          type: string
          description: The allocation name.
        orders:
          type: array
          description: The customer's orders from the allocation.
          items:
            $ref: "#/components/schemas/ShareOrder"
        price:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency."
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The units offered.
        requested:
          type: integer
          format: int32
          description: The additional units requested.
        saleId:
          type: string
          format: uuid
          description: The sale ID.
        status:
          type: string
          description: The allocation status. `GRANTING` means that ordering has ended
            but allocation requests may still be granted.
          enum:
          - OPEN
          - GRANTING
          - CLOSED
        story:
          $ref: "#/components/schemas/SaleStory"
          description: The sale's promotional text and image.
        taken:
          type: integer
          format: int32
          description: The units ordered from the share.
      required:
      - declined
      - endsAt
      - granted
      - grantedManually
      - name
      - orders
      - price
      - productId
      - quantity
      - requested
      - saleId
      - status
      - taken
    OwnAllocationRequest:
      type: object
      description: The current customer's allocation request.
      properties:
        granted:
          type: integer
          format: int32
          description: "The number of units granted, if any."
        orderId:
          type: string
          format: uuid
          description: The ID of the most recent order placed for the request.
        quantity:
          type: integer
          format: int32
          description: The number of units requested; 0 if there is no request.
      required:
      - quantity
    OwnCoupon:
      type: object
      description: A coupon owned by the current customer.
      properties:
        campaignId:
          type: string
          format: uuid
          description: The campaign ID.
        code:
          type: string
          description: The code to send as an order's `promoCode`.
        discount:
          $ref: "#/components/schemas/Discount"
          description: The discount that a coupon gives.
        minimumSubtotal:
          type: integer
          format: int64
          description: "The minimum order subtotal, in minor units of the shop's currency."
        used:
          type: boolean
          description: Whether an order uses the coupon; an order that ends unpaid
            releases it.
        usedByOrder:
          type: string
          format: uuid
          description: "The ID of the order that uses the coupon, if any."
        validFrom:
          type: string
          format: date-time
          description: The start of the validity period; absent if valid immediately.
        validUntil:
          type: string
          format: date-time
          description: The end of the validity period.
      required:
      - campaignId
      - code
      - discount
      - minimumSubtotal
      - used
      - validUntil
    OwnItem:
      type: object
      description: The customer's share of one wine.
      properties:
        cancellationMessage:
          type: string
          description: The merchant's cancellation message; present only after cancellation.
        declined:
          type: boolean
          description: Whether the customer declined the offer.
        granted:
          type: integer
          format: int32
          description: The requested units that were granted.
        grantedManually:
          type: integer
          format: int32
          description: The units granted manually by staff.
        orders:
          type: array
          description: The customer's orders from the allocation.
          items:
            $ref: "#/components/schemas/ShareOrder"
        price:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency."
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The units offered.
        requested:
          type: integer
          format: int32
          description: The additional units requested.
        status:
          type: string
          description: The wine's status. `GRANTING` means that ordering has ended
            but allocation requests may still be granted.
          enum:
          - OPEN
          - GRANTING
          - CLOSED
        taken:
          type: integer
          format: int32
          description: The units ordered from the share.
      required:
      - declined
      - granted
      - grantedManually
      - orders
      - price
      - productId
      - quantity
      - requested
      - status
      - taken
    OwnTerm:
      type: object
      description: A custom vocabulary term. It overrides any built-in term with the
        same English name.
      properties:
        en:
          type: string
          description: The name in English.
        fr:
          type: string
          description: The name in French.
        id:
          type: string
          format: uuid
          description: The term ID.
        kind:
          type: string
          description: The term type.
          enum:
          - COUNTRY
          - REGION
          - GRAPE
          - FOOD
          - CRITIC
        ko:
          type: string
          description: The name in Korean.
        others:
          type: array
          description: The aliases accepted in input and search.
          items:
            type: string
        under:
          type: string
          description: "The parent term, such as the enclosing region or a grape's\
            \ canonical name."
      required:
      - en
      - id
      - kind
      - ko
      - others
    Page:
      type: object
      description: Pagination details.
      properties:
        number:
          type: integer
          format: int32
          description: The zero-based page number.
        size:
          type: integer
          format: int32
          description: The maximum number of items per page.
        totalElements:
          type: integer
          format: int64
          description: The total number of items.
        totalIsLowerBound:
          type: boolean
          description: "True if counting stopped early because of `exactTotal=false`,\
            \ so there may be more items and pages; absent otherwise."
        totalPages:
          type: integer
          format: int64
          description: The total number of pages.
      required:
      - number
      - size
      - totalElements
      - totalPages
    PageOfAllocationRequestView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/AllocationRequestView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfAllocationView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/AllocationView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfAnnouncementView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/AnnouncementView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfApiKey:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/ApiKey"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfBankTransferView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/BankTransferView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfCampaign:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Campaign"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfDiscountCodeView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/DiscountCodeView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfDuplicatePaymentView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/DuplicatePaymentView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfEmailSummary:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/EmailSummary"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfFinding:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Finding"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfHolder:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Holder"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfInvoiceView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/InvoiceView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfListed:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Listed"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfListedCustomer:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/ListedCustomer"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfLoggedAction:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/LoggedAction"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfMissingTerm:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/MissingTerm"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfMovementView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/MovementView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfOfOrder:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/OfOrder"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfOrderView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/OrderView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfOwnCoupon:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/OwnCoupon"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfOwnTerm:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/OwnTerm"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfPastEntry:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/PastEntry"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfPriceChange:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/PriceChange"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfPriceChangeLine:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/PriceChangeLine"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfRefund:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Refund"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfRelatedEntry:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/RelatedEntry"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfReplenishment:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Replenishment"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfRoleChange:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/RoleChange"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfSagaView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/SagaView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfSaleView:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/SaleView"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfSettingsChange:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/SettingsChange"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfStaffMember:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/StaffMember"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfSuppression:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Suppression"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfWebhookDelivery:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/WebhookDelivery"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfWinner:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Winner"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PageOfWithdrawal:
      type: object
      description: One page of a paginated list.
      properties:
        content:
          type: array
          description: The items on this page.
          items:
            $ref: "#/components/schemas/Withdrawal"
        page:
          $ref: "#/components/schemas/Page"
          description: The pagination details.
      required:
      - content
      - page
    PaidOrders:
      type: object
      description: Counts of paid orders awaiting fulfilment. Each order counts once.
      properties:
        oldestPaidAt:
          type: string
          format: date-time
          description: The earliest payment time among the orders to pack.
        onHold:
          type: integer
          format: int64
          description: The number of orders on hold.
        packed:
          type: integer
          format: int64
          description: The number of packed orders.
        ready:
          type: integer
          format: int64
          description: The number of orders ready for pick-up.
        toPack:
          type: integer
          format: int64
          description: The number of orders to pack.
      required:
      - onHold
      - packed
      - ready
      - toPack
    Parcel:
      type: object
      description: One parcel of a shipment.
      properties:
        trackingNumber:
          type: string
          description: The carrier's tracking number.
        trackingUrl:
          type: string
          description: The URL of the tracking page; absent if the carrier is unknown.
      required:
      - trackingNumber
    Participation:
      type: object
      description: "A customer's activity in a sale, and its outcome."
      properties:
        attempts:
          type: array
          description: "The entry attempts that did not result in an order, oldest\
            \ first."
          items:
            $ref: "#/components/schemas/Attempt"
        cancellationMessage:
          type: string
          description: The merchant's cancellation message; present only after cancellation.
        endsAt:
          type: string
          format: date-time
          description: When the sale ends.
        granted:
          type: integer
          format: int32
          description: The requested units that were granted; their orders are included
            in `orders`.
        isOver:
          type: boolean
          description: Whether the sale has stopped selling and automatically granting
            units.
        name:
          type: string
          description: The sale name.
        opensAt:
          type: string
          format: date-time
          description: When the sale opens.
        orders:
          type: array
          description: "The customer's orders in the sale, oldest first."
          items:
            $ref: "#/components/schemas/OrderView"
        quantity:
          type: integer
          format: int32
          description: "The total units in the sale, across all wines."
        requested:
          type: integer
          format: int32
          description: The units requested beyond the purchase limit or share.
        saleId:
          type: string
          format: uuid
          description: The sale ID.
        share:
          $ref: "#/components/schemas/OfferedShare"
          description: The customer's share; allocations only.
      required:
      - attempts
      - endsAt
      - granted
      - isOver
      - name
      - opensAt
      - orders
      - quantity
      - requested
      - saleId
    Passkey:
      type: object
      description: A registered passkey.
      properties:
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        credentialId:
          type: string
          description: "The WebAuthn credential ID, in base64url."
        id:
          type: string
          format: uuid
          description: The passkey ID.
        lastUsedAt:
          type: string
          format: date-time
          description: When the passkey was last used; absent if never.
        name:
          type: string
          description: The display name.
      required:
      - createdAt
      - credentialId
      - id
      - name
    PasskeyAssertion:
      type: object
      description: "A passkey assertion, from `navigator.credentials.get`."
      properties:
        authenticatorData:
          type: string
          description: "The authenticator data, in base64url."
          maxLength: 1024
          minLength: 1
          pattern: ^\s*\S
        challenge:
          type: string
          description: "The challenge issued by the server; valid once, for 10 minutes."
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        clientDataJSON:
          type: string
          description: "The WebAuthn client data, in base64url."
          maxLength: 2048
          minLength: 1
          pattern: ^\s*\S
        credentialId:
          type: string
          description: "The credential ID, in base64url."
          maxLength: 1364
          minLength: 1
          pattern: "^(?:[A-Za-z0-9_-]*)$"
        signature:
          type: string
          description: "The assertion signature, in base64url."
          maxLength: 1024
          minLength: 1
          pattern: ^\s*\S
        userHandle:
          type: string
          description: "The user handle, in base64url."
          maxLength: 86
          minLength: 1
          pattern: ^\s*\S
      required:
      - authenticatorData
      - challenge
      - clientDataJSON
      - credentialId
      - signature
      - userHandle
    PasskeyChallenge:
      type: object
      description: The WebAuthn options for a passkey login.
      properties:
        challenge:
          type: string
          description: "The challenge issued by the server; valid once, for 10 minutes."
        rpId:
          type: string
          description: The WebAuthn relying party ID.
      required:
      - challenge
      - rpId
    PasskeyOptions:
      type: object
      description: The WebAuthn options for registering a passkey.
      properties:
        algorithms:
          type: array
          description: The accepted COSE algorithm identifiers.
          items:
            type: integer
            format: int64
        challenge:
          type: string
          description: "The challenge issued by the server; valid once, for 10 minutes."
        rpId:
          type: string
          description: The WebAuthn relying party ID.
        userHandle:
          type: string
          description: "The WebAuthn user handle, in base64url."
      required:
      - algorithms
      - challenge
      - rpId
      - userHandle
    PasskeyProof:
      type: object
      description: The credentials required to register a passkey.
      properties:
        code:
          type: string
          format: password
          description: "The two-factor authentication code, if enabled for the account."
        password:
          type: string
          format: password
          description: The current password; omitted by passwordless users.
          maxLength: 128
          minLength: 1
    PasskeyRemoval:
      type: object
      description: A request to delete a passkey.
      properties:
        password:
          type: string
          format: password
          description: The current password; omitted by passwordless users.
          maxLength: 128
          minLength: 1
    Password:
      type: object
      description: A request to set up two-factor authentication.
      properties:
        password:
          type: string
          format: password
          description: The current password.
          maxLength: 128
          minLength: 1
      required:
      - password
    PasswordAndCode:
      type: object
      description: A request to disable two-factor authentication.
      properties:
        code:
          type: string
          format: password
          description: The two-factor authentication code.
        password:
          type: string
          format: password
          description: The current password.
          maxLength: 128
          minLength: 1
      required:
      - code
      - password
    PasswordResetLinkRequest:
      type: object
      description: A request for a password reset link.
      properties:
        email:
          type: string
          format: email
          description: The email address.
          maxLength: 254
      required:
      - email
    PastEntry:
      type: object
      description: A recorded entry attempt in a release.
      properties:
        at:
          type: string
          format: date-time
          description: The time of the attempt.
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        id:
          type: string
          format: uuid
          description: The entry ID.
        number:
          type: integer
          format: int64
          description: "The admission sequence number, starting at 1."
        orderId:
          type: string
          format: uuid
          description: "The resulting order's ID, if any."
        outcome:
          type: string
          description: The entry outcome. Newer versions may add values.
      required:
      - at
      - customerId
      - id
      - outcome
    PaymentDetails:
      type: object
      description: An order's latest payment attempt.
      properties:
        method:
          type: string
          description: The payment method.
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
        reference:
          type: string
          description: "The provider's ID of the payment, as in its dashboard."
    PaymentMethodChoice:
      type: object
      description: A request to pay an order at pick-up or by bank transfer.
      properties:
        confirmedAge:
          type: integer
          format: int32
          description: "The minimum age that the customer confirmed, in years."
          maximum: 25
          minimum: 18
        expectedTotal:
          type: integer
          format: int64
          description: "The total that the customer agreed to, in minor units of the\
            \ shop's currency."
        fulfilment:
          $ref: "#/components/schemas/NewFulfilment"
          description: A pick-up or delivery choice to save in the same request.
        method:
          type: string
          description: "The offline payment method: `AT_PICKUP` or `TRANSFER`."
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
        termsVersion:
          type: string
          description: "The version of the terms of sale shown to the customer, for\
            \ an order created without a checkout."
          maxLength: 40
          minLength: 1
      required:
      - method
    PaymentMethodForm:
      type: object
      description: A payment method to offer in the shop or in a sale.
      properties:
        groupIds:
          type: array
          description: The IDs of the customer groups that can use the method; absent
            or empty for all customers.
          items:
            type: string
            format: uuid
          maxItems: 50
          minItems: 0
          x-nullable: true
        method:
          type: string
          description: "The payment method: online (`PROVIDER`), at pick-up, or by\
            \ bank transfer."
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      required:
      - method
    PaymentMethodSales:
      type: object
      description: The sales for one payment method.
      properties:
        figures:
          $ref: "#/components/schemas/SalesFigures"
          description: The sales totals.
        method:
          type: string
          description: "The payment method: online (`PROVIDER`), at pick-up, or by\
            \ bank transfer."
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      required:
      - figures
      - method
    PaymentMethods:
      type: object
      description: The payment method settings.
      properties:
        account:
          $ref: "#/components/schemas/BankAccount"
          description: "The bank account for transfers; retained when transfers are\
            \ disabled, because earlier orders may still await payment."
        atPickupWithin:
          type: string
          format: duration
          description: "How long stock is reserved for payment at pick-up, as an ISO\
            \ 8601 duration."
        offered:
          type: array
          description: The enabled payment methods.
          items:
            $ref: "#/components/schemas/OfferedMethod"
        transferWithin:
          type: string
          format: duration
          description: "How long stock is reserved for a bank transfer, as an ISO\
            \ 8601 duration."
      required:
      - atPickupWithin
      - offered
      - transferWithin
    PaymentMethodsForm:
      type: object
      description: The payment method settings to save.
      properties:
        account:
          $ref: "#/components/schemas/BankAccountForm"
          description: The bank account for transfers; omit to keep the current one.
        atPickupWithin:
          type: string
          format: duration
          description: "How long stock is reserved for payment at pick-up, as an ISO\
            \ 8601 duration."
          x-maximum: PT336H
          x-minimum: PT1M
        offered:
          type: array
          description: The payment methods to offer.
          items:
            $ref: "#/components/schemas/PaymentMethodForm"
          maxItems: 2147483647
          minItems: 1
        transferWithin:
          type: string
          format: duration
          description: "How long stock is reserved for a bank transfer, as an ISO\
            \ 8601 duration."
          x-maximum: PT336H
          x-minimum: PT1M
      required:
      - atPickupWithin
      - offered
      - transferWithin
    PaymentQrCode:
      type: object
      description: An EPC QR code for a bank transfer.
      properties:
        amount:
          type: integer
          format: int64
          description: "The encoded amount, in minor units of the shop's currency."
        image:
          type: string
          description: "The SVG image, as a data URI."
      required:
      - amount
      - image
    PaymentSession:
      type: object
      description: A checkout session with the payment provider.
      properties:
        amount:
          type: integer
          format: int64
          description: "The amount to charge, in minor units of the shop's currency."
        parameters:
          type: object
          additionalProperties:
            type: string
          description: "The parameters for the provider's checkout script, if it uses\
            \ one."
        url:
          type: string
          format: uri
          description: The payment page to redirect the browser to.
      required:
      - amount
      - url
    PaymentWebhook:
      type: object
      description: The request body of a webhook.
      properties:
        data:
          $ref: "#/components/schemas/AboutMoney"
          description: The event payload.
        timestamp:
          type: string
          format: date-time
          description: When the event occurred.
        type:
          type: string
          description: The event type.
          enum:
          - payment.completed
          - payment.disputed
          - payment.charged_back
      required:
      - data
      - timestamp
      - type
    Pending:
      type: object
      description: A saga command that is awaiting its reply.
      properties:
        attempts:
          type: integer
          format: int32
          description: The number of times sent; 0 if the saga was paused before the
            first attempt.
        commandId:
          type: string
          description: The command ID.
        direction:
          type: string
          description: Whether the command executes or compensates the step.
          enum:
          - FORWARD
          - COMPENSATE
        step:
          type: string
          description: The saga step name.
      required:
      - attempts
      - commandId
      - direction
      - step
    PendingOrders:
      type: object
      description: The orders that await their saga's first outcome.
      properties:
        orders:
          type: integer
          format: int64
          description: The number of orders.
      required:
      - orders
    PickupForm:
      type: object
      description: The pick-up settings to save.
      properties:
        collectWithin:
          type: string
          format: duration
          description: "How long an order awaits pick-up before it is cancelled, as\
            \ an ISO 8601 duration."
          x-maximum: PT2160H
          x-minimum: PT24H
        offered:
          type: boolean
          description: Whether pick-up is offered.
        stores:
          type: array
          description: All pick-up locations; omitted stores are removed.
          items:
            $ref: "#/components/schemas/StoreForm"
          maxItems: 30
          minItems: 0
      required:
      - collectWithin
      - offered
      - stores
    PickupOffer:
      type: object
      description: The pick-up settings.
      properties:
        collectWithin:
          type: string
          format: duration
          description: "How long an order awaits pick-up before it is cancelled, as\
            \ an ISO 8601 duration."
        offered:
          type: boolean
          description: Whether pick-up is offered.
        removedStores:
          type: array
          description: "The removed locations, retained because earlier orders refer\
            \ to them."
          items:
            $ref: "#/components/schemas/PickupStore"
        stores:
          type: array
          description: The pick-up locations; the first is the default.
          items:
            $ref: "#/components/schemas/PickupStore"
      required:
      - collectWithin
      - offered
      - removedStores
      - stores
    PickupPayment:
      type: object
      description: A payment taken at pick-up.
      properties:
        amount:
          type: integer
          format: int64
          description: "The exact outstanding balance, in minor units of the shop's\
            \ currency."
          exclusiveMinimum: 0
        id:
          type: string
          format: uuid
          description: "A client-generated entry ID, which makes the request idempotent."
        means:
          type: string
          description: How the money was paid.
          enum:
          - CASH
          - CARD
          - TRANSFER
      required:
      - amount
      - id
      - means
    PickupStore:
      type: object
      description: A pick-up location.
      properties:
        address:
          $ref: "#/components/schemas/LocalizedText"
          description: The store address.
        closed:
          type: boolean
          description: Whether the store is closed to new orders; existing orders
            can still be picked up.
        hours:
          $ref: "#/components/schemas/LocalizedText"
          description: The opening hours.
        id:
          type: string
          format: uuid
          description: The store ID.
        licence:
          type: string
          description: The store's alcohol licence number.
        name:
          $ref: "#/components/schemas/LocalizedText"
          description: The store name.
      required:
      - address
      - closed
      - hours
      - id
      - licence
      - name
    PickupView:
      type: object
      description: An order's pick-up details.
      properties:
        collectBy:
          type: string
          format: date-time
          description: The pick-up deadline.
        collectedAt:
          type: string
          format: date-time
          description: When the order was collected.
        handedOverBy:
          type: string
          description: The staff member who checked the customer's identity document.
        storeId:
          type: string
          format: uuid
          description: The pick-up store ID.
        withoutCode:
          type: boolean
          description: True if staff handed it over on the identity document alone;
            otherwise absent.
      required:
      - collectBy
      - storeId
    Place:
      type: object
      description: The store where an order is ready for pick-up.
      properties:
        storeId:
          type: string
          format: uuid
          description: The pick-up store ID.
    PlacePreview:
      type: object
      description: The delivery zone that matches a test destination.
      properties:
        valid:
          type: boolean
          description: Whether the postal code is valid in a customer's address.
        zone:
          type: integer
          format: int32
          description: The zero-based index of the matching zone; absent if an order
            would be rejected.
      required:
      - valid
    PoolAudit:
      type: object
      description: A comparison of one pool item's counts in Redis and PostgreSQL.
      properties:
        database:
          $ref: "#/components/schemas/Side"
          description: The counts in PostgreSQL.
        drift:
          type: integer
          format: int64
          description: "The number of units by which the two stores differ, or by\
            \ which the Redis counts do not add up."
        poolId:
          type: string
          format: uuid
          description: The pool ID.
        quantity:
          type: integer
          format: int64
          description: The total number of units.
        redis:
          $ref: "#/components/schemas/Side"
          description: The counts in Redis.
      required:
      - database
      - drift
      - poolId
      - quantity
      - redis
    PoolSecond:
      type: object
      description: The request counts for one second.
      properties:
        at:
          type: string
          format: date-time
          description: The start of the second.
        counts:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: "The counts by code, as in `totals`."
      required:
      - at
      - counts
    PoolStatistics:
      type: object
      description: The request statistics of a release or coupon campaign.
      properties:
        series:
          type: array
          description: "The per-second counts in chronological order, omitting seconds\
            \ without activity."
          items:
            $ref: "#/components/schemas/PoolSecond"
        totals:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: "The counts by code: `requests`, `admitted`, `soldOut`, `duplicates`,\
            \ `waiting`, `queued`, and codes specific to releases or campaigns."
      required:
      - series
      - totals
    PosSaleSources:
      type: object
      description: The sources of the units sold at the point of sale (POS).
      properties:
        free:
          type: integer
          format: int32
          description: The number of units taken from unreserved stock.
        paidOrders:
          type: array
          description: "The units taken from paid orders, which remain short until\
            \ staff resolve them."
          items:
            $ref: "#/components/schemas/FromOrder"
        sales:
          type: array
          description: The units taken from releases and allocations.
          items:
            $ref: "#/components/schemas/FromSale"
        unknown:
          type: integer
          format: int32
          description: "The number of units missing from the inventory records, which\
            \ are recorded as found."
        unpaidOrders:
          type: array
          description: "The units taken from unpaid orders, which are cancelled."
          items:
            $ref: "#/components/schemas/FromOrder"
      required:
      - free
      - paidOrders
      - sales
      - unknown
      - unpaidOrders
    PostalCodeRange:
      type: object
      description: An inclusive range of postal code prefixes.
      properties:
        first:
          type: string
          description: The first prefix.
        last:
          type: string
          description: The last prefix; equal to `first` for a single prefix.
      required:
      - first
      - last
    PostalCodeReading:
      type: object
      description: A parsed postal code pattern.
      properties:
        level:
          type: string
          description: "The pattern type: a prefix, or a UK postcode area, district\
            \ or sector; absent if the pattern is invalid."
          enum:
          - PREFIX
          - AREA
          - DISTRICT
          - SECTOR
        range:
          $ref: "#/components/schemas/PostalCodeRange"
          description: The range of codes covered; absent if the pattern is invalid.
        typed:
          type: string
          description: The pattern as entered.
      required:
      - typed
    PreviewView:
      type: object
      description: The result of a dry run of an operator action on a saga.
      properties:
        action:
          type: string
          description: The previewed action.
          enum:
          - RETRY
          - CANCEL
          - PAUSE
          - RESUME
        laterCompensations:
          type: array
          description: The steps that would be compensated after that.
          items:
            type: string
        orderId:
          type: string
          format: uuid
          description: The order ID.
        paused:
          type: boolean
          description: Whether the saga would be paused.
        pendingCommand:
          $ref: "#/components/schemas/Pending"
          description: The command that would be pending.
        reason:
          type: string
          description: "The cancellation reason, if any."
          enum:
          - STOCK_OUT
          - PROMO_CODE_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_POS
        sends:
          type: array
          description: The messages that would be sent immediately.
          items:
            $ref: "#/components/schemas/MessageView"
        state:
          type: string
          description: The resulting saga state.
          enum:
          - ORDER_PENDING
          - CHECK_COUPON
          - CHECK_STOCK
          - AWAIT_STOCK
          - APPLY_COUPON
          - ORDER_COMPLETED
          - COMMIT_STOCK
          - ORDER_PAID
          - ROLLBACK_COMMIT
          - ROLLBACK_COUPON
          - ROLLBACK_STOCK
          - ORDER_CANCELED
        version:
          type: integer
          format: int64
          description: The saga's version.
      required:
      - action
      - laterCompensations
      - orderId
      - paused
      - sends
      - state
      - version
    PriceChange:
      type: object
      description: A bulk price change.
      properties:
        appliedAt:
          type: string
          format: date-time
          description: When the change was applied.
        appliedBy:
          type: string
          description: The staff member who applied it.
        changed:
          type: integer
          format: int32
          description: "The number of prices changed, or that a preview would change."
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        createdBy:
          type: string
          description: The staff member who created the preview.
        id:
          type: string
          format: uuid
          description: The price change ID.
        kept:
          type: integer
          format: int32
          description: The number of prices that an undo could not restore.
        rule:
          $ref: "#/components/schemas/PriceRule"
          description: The pricing rule.
        skipped:
          type: integer
          format: int32
          description: The number of products skipped.
        status:
          type: string
          description: The price change status.
          enum:
          - PREVIEW
          - APPLIED
          - UNDONE
        undone:
          type: integer
          format: int32
          description: The number of prices restored by an undo.
        undoneAt:
          type: string
          format: date-time
          description: When the change was undone.
        undoneBy:
          type: string
          description: The staff member who undid it.
      required:
      - changed
      - createdAt
      - createdBy
      - id
      - kept
      - rule
      - skipped
      - status
      - undone
    PriceChangeLine:
      type: object
      description: The effect of a bulk price change on one product.
      properties:
        currentPrice:
          type: integer
          format: int64
          description: "The current price, in minor units of the shop's currency;\
            \ absent if the product was deleted."
        inSale:
          type: boolean
          description: Whether the product is in a scheduled or open sale.
        newPrice:
          type: integer
          format: int64
          description: "The new price, in minor units of the shop's currency; absent\
            \ if the rule yields none."
        oldPrice:
          type: integer
          format: int64
          description: "The price at preview time, in minor units of the shop's currency."
        outcome:
          type: string
          description: The result for this product.
          enum:
          - PLANNED
          - UNCHANGED
          - TOO_LOW
          - TOO_HIGH
          - APPLIED
          - CHANGED_MEANWHILE
          - UNDONE
          - KEPT
        productId:
          type: string
          format: uuid
          description: The product ID.
        status:
          type: string
          description: The product status; absent if the product was deleted.
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        title:
          $ref: "#/components/schemas/LocalizedText"
          description: The product title at preview time.
      required:
      - inSale
      - oldPrice
      - outcome
      - productId
      - title
    PriceRule:
      type: object
      description: The rule that calculates new prices from old ones.
      properties:
        amount:
          type: integer
          format: int64
          description: "The fixed change to use instead of `percent`, in minor units\
            \ of the shop's currency; negative to lower prices."
          maximum: 1000000000
          minimum: -1000000000
        ending:
          type: integer
          format: int64
          description: "The price ending, in minor units: 90 with a `roundTo` of 100\
            \ gives prices such as 24.90; defaults to 0."
          maximum: 1000000
          minimum: 0
        perBottle:
          type: boolean
          description: Whether `amount` applies to each bottle in a case; defaults
            to true.
        percent:
          type: number
          description: The change in percent; negative to lower prices.
          maximum: 1000
          minimum: -99.99
        roundTo:
          type: integer
          format: int64
          description: "The rounding increment, in minor units of the shop's currency;\
            \ defaults to 1."
          maximum: 1000000
          minimum: 1
    Problem:
      type: object
      description: "An error response: RFC 9457 problem details."
      properties:
        code:
          type: string
          description: "The stable, machine-readable problem code."
        detail:
          type: string
          description: An explanation of this occurrence.
        errors:
          type: array
          description: "The validation errors, by field."
          items:
            type: object
            properties:
              field:
                type: string
                description: The path of the invalid field.
              message:
                type: string
                description: What is wrong with its value.
        instance:
          type: string
          description: The request path.
        status:
          type: integer
          description: The HTTP status code.
        title:
          type: string
          description: A short summary of the problem type.
        type:
          type: string
          description: A URI that identifies the problem type.
      required:
      - code
      - status
    Product:
      type: object
      description: A catalogue product. Fields without a value are `null` rather than
        absent.
      properties:
        abv:
          type:
          - number
          - "null"
          description: "The alcohol by volume, in percent."
        advertised:
          type: boolean
          description: Whether the product is being advertised; false while advertising
            is suspended.
        allergens:
          type:
          - string
          - "null"
          description: The allergen statement from the label.
        allergensFr:
          type:
          - string
          - "null"
          description: The `allergens` in French.
        allergensKo:
          type:
          - string
          - "null"
          description: The `allergens` in Korean.
        available:
          type: integer
          format: int32
          description: The number of units that can be ordered now.
        barcode:
          type:
          - string
          - "null"
          description: The barcode (GTIN) of the bottle or case; vintages may share
            one.
        bottleMl:
          type: integer
          format: int32
          description: "The bottle size, in millilitres; 750 for a new product by\
            \ default."
        carbohydrate:
          type:
          - number
          - "null"
          description: "The carbohydrate per 100 ml, in grams."
        country:
          type: string
          description: The country of origin.
        description:
          type:
          - string
          - "null"
          description: The product description.
        descriptionFr:
          type:
          - string
          - "null"
          description: The `description` in French.
        descriptionKo:
          type:
          - string
          - "null"
          description: The `description` in Korean.
        energyKcal:
          type:
          - integer
          - "null"
          format: int32
          description: "The energy per 100 ml, in kilocalories."
        energyKj:
          type:
          - integer
          - "null"
          format: int32
          description: "The energy per 100 ml, in kilojoules."
        featured:
          type: boolean
          description: Whether the product is listed first on the home page.
        forSale:
          type: boolean
          description: Whether the product is published and accepts catalogue orders.
        grapes:
          type: array
          description: The grape varieties; empty if unknown. Requests may send a
            single name instead of a list.
          items:
            type: string
        id:
          type: string
          format: uuid
          description: The product ID.
        ingredients:
          type:
          - string
          - "null"
          description: The ingredient list.
        ingredientsFr:
          type:
          - string
          - "null"
          description: The `ingredients` in French.
        ingredientsKo:
          type:
          - string
          - "null"
          description: The `ingredients` in Korean.
        localized:
          $ref: "#/components/schemas/Localized"
          description: "The translated country, region, grapes, food pairings and\
            \ critics."
        lwin:
          type:
          - string
          - "null"
          description: "The Liv-ex Wine Identification Number (LWIN), with 7, 11,\
            \ 16 or 18 digits."
        name:
          type: string
          description: The wine name.
        nameFr:
          type:
          - string
          - "null"
          description: The `name` in French.
        nameKo:
          type:
          - string
          - "null"
          description: The `name` in Korean.
        nonVintage:
          type: boolean
          description: Whether the wine is a blend of several years.
        packSize:
          type: integer
          format: int32
          description: The number of bottles sold as one unit; 1 for a new product
            by default.
        pairings:
          type: array
          description: The food pairings.
          items:
            type: string
        photo:
          type:
          - string
          - "null"
          description: The URL of the main photo.
        photos:
          type: array
          description: "The URLs of all photos, starting with `photo`."
          items:
            type: string
        price:
          type: integer
          format: int64
          description: "The price of one bottle or pack, in minor units of the shop's\
            \ currency."
        priceBefore:
          type:
          - integer
          - "null"
          format: int64
          description: "The lowest price in the weeks before a recent price cut, in\
            \ minor units of the shop's currency."
        producer:
          type: string
          description: The producer name.
        producerFr:
          type:
          - string
          - "null"
          description: The `producer` in French.
        producerKo:
          type:
          - string
          - "null"
          description: The `producer` in Korean.
        region:
          type: string
          description: "The region, with its parts separated by commas; empty if unknown."
        scores:
          type: array
          description: The critic scores.
          items:
            $ref: "#/components/schemas/Score"
        sku:
          type:
          - string
          - "null"
          description: The merchant's unique stock keeping unit (SKU).
        status:
          type: string
          description: The publication status; `PUBLISHED` for a new product by default.
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        sugars:
          type:
          - number
          - "null"
          description: "The sugars per 100 ml, in grams."
        tastingNote:
          type:
          - string
          - "null"
          description: The tasting note.
        tastingNoteFr:
          type:
          - string
          - "null"
          description: The `tastingNote` in French.
        tastingNoteKo:
          type:
          - string
          - "null"
          description: The `tastingNote` in Korean.
        title:
          type: string
          description: "The display title: producer, name, vintage, and the size unless\
            \ it is one 750 ml bottle."
        titleFr:
          type: string
          description: The `title` in French.
        titleKo:
          type: string
          description: The `title` in Korean.
        type:
          type: string
          description: The wine type.
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
        vintage:
          type:
          - integer
          - "null"
          format: int32
          description: The vintage year.
        waiting:
          type: integer
          format: int32
          description: The number of backorders.
      required:
      - abv
      - advertised
      - allergens
      - allergensKo
      - available
      - barcode
      - bottleMl
      - carbohydrate
      - country
      - description
      - descriptionKo
      - energyKcal
      - energyKj
      - featured
      - forSale
      - grapes
      - id
      - ingredients
      - ingredientsKo
      - localized
      - lwin
      - name
      - nameKo
      - nonVintage
      - packSize
      - pairings
      - photo
      - photos
      - price
      - priceBefore
      - producer
      - producerKo
      - region
      - scores
      - sku
      - status
      - sugars
      - tastingNote
      - tastingNoteKo
      - title
      - titleKo
      - type
      - vintage
      - waiting
    ProductChange:
      type: object
      description: A JSON Merge Patch (RFC 7396) of a product. Omitted fields are
        unchanged.
      properties:
        abv:
          type:
          - number
          - "null"
          description: "The alcohol by volume, in percent."
        adManagerEmail:
          type:
          - string
          - "null"
          description: The email address notified when advertising should be suspended
            or resumed.
        advertised:
          type: boolean
          description: Whether the product is being advertised.
        allergens:
          type:
          - string
          - "null"
          description: The allergen statement from the label.
        allergensFr:
          type:
          - string
          - "null"
          description: The `allergens` in French.
        allergensKo:
          type:
          - string
          - "null"
          description: The `allergens` in Korean.
        barcode:
          type:
          - string
          - "null"
          description: The barcode (GTIN) of the bottle or case; vintages may share
            one.
        bottleMl:
          type: integer
          format: int32
          description: "The bottle size, in millilitres; 750 for a new product by\
            \ default."
          maximum: 30000
          minimum: 20
        carbohydrate:
          type:
          - number
          - "null"
          description: "The carbohydrate per 100 ml, in grams."
        country:
          type: string
          description: The country of origin.
          maxLength: 100
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        description:
          type:
          - string
          - "null"
          description: The product description.
        descriptionFr:
          type:
          - string
          - "null"
          description: The `description` in French.
        descriptionKo:
          type:
          - string
          - "null"
          description: The `description` in Korean.
        energyKcal:
          type:
          - integer
          - "null"
          format: int32
          description: "The energy per 100 ml, in kilocalories."
        energyKj:
          type:
          - integer
          - "null"
          format: int32
          description: "The energy per 100 ml, in kilojoules."
        featured:
          type: boolean
          description: Whether the product is listed first on the home page.
        forSale:
          type: boolean
          description: Whether the product accepts orders while published; true for
            a new product by default.
        grapes:
          type: array
          description: The grape varieties; empty if unknown. Requests may send a
            single name instead of a list.
          items:
            type: string
            maxLength: 60
            minLength: 0
            pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
          maxItems: 20
          minItems: 0
          x-nullable: true
        ingredients:
          type:
          - string
          - "null"
          description: The ingredient list.
        ingredientsFr:
          type:
          - string
          - "null"
          description: The `ingredients` in French.
        ingredientsKo:
          type:
          - string
          - "null"
          description: The `ingredients` in Korean.
        lwin:
          type:
          - string
          - "null"
          description: "The Liv-ex Wine Identification Number (LWIN), with 7, 11,\
            \ 16 or 18 digits."
        name:
          type: string
          description: The wine name.
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        nameFr:
          type:
          - string
          - "null"
          description: The `name` in French.
        nameKo:
          type:
          - string
          - "null"
          description: The `name` in Korean.
        nonVintage:
          type: boolean
          description: Whether the wine is a blend of several years.
        packSize:
          type: integer
          format: int32
          description: The number of bottles sold as one unit; 1 for a new product
            by default.
          maximum: 99
          minimum: 1
        pairings:
          type: array
          description: The food pairings.
          items:
            type: string
            maxLength: 60
            minLength: 0
            pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
          maxItems: 20
          minItems: 0
          x-nullable: true
        price:
          type: integer
          format: int64
          description: "The price of one bottle or pack, in minor units of the shop's\
            \ currency."
          maximum: 1000000000
          minimum: 1
        priceBefore:
          type:
          - integer
          - "null"
          format: int64
          description: "Accepts only `null`, which stops showing a price cut."
        producer:
          type: string
          description: The producer name.
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        producerFr:
          type:
          - string
          - "null"
          description: The `producer` in French.
        producerKo:
          type:
          - string
          - "null"
          description: The `producer` in Korean.
        region:
          type:
          - string
          - "null"
          description: "The region, with its parts separated by commas; empty if unknown."
        reorderPoint:
          type:
          - integer
          - "null"
          format: int32
          description: The number of available units at or below which the product
            is reordered.
        reorderQuantity:
          type:
          - integer
          - "null"
          format: int32
          description: "The number of units per supplier order; without it, the product\
            \ is not reordered."
        scores:
          type: array
          description: The critic scores.
          items:
            $ref: "#/components/schemas/Score"
          maxItems: 10
          minItems: 0
          x-nullable: true
        sku:
          type:
          - string
          - "null"
          description: The merchant's unique stock keeping unit (SKU).
        status:
          type: string
          description: The publication status; `PUBLISHED` for a new product by default.
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        stockManagerEmail:
          type:
          - string
          - "null"
          description: The email address notified when replenishment fails.
        sugars:
          type:
          - number
          - "null"
          description: "The sugars per 100 ml, in grams."
        tastingNote:
          type:
          - string
          - "null"
          description: The tasting note.
        tastingNoteFr:
          type:
          - string
          - "null"
          description: The `tastingNote` in French.
        tastingNoteKo:
          type:
          - string
          - "null"
          description: The `tastingNote` in Korean.
        type:
          type: string
          description: The wine type.
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
        vintage:
          type:
          - integer
          - "null"
          format: int32
          description: The vintage year.
    ProductsChange:
      type: object
      description: A bulk product update.
      properties:
        change:
          $ref: "#/components/schemas/ProductChange"
          description: The fields to update on every product.
        ids:
          type: array
          description: The product IDs.
          items:
            type: string
            format: uuid
          maxItems: 200
          minItems: 1
      required:
      - change
      - ids
    Profile:
      type: object
      description: A user profile.
      properties:
        adult:
          type: boolean
          description: Whether the user has passed age verification.
        correctionsLeft:
          type: integer
          format: int32
          description: How often a guest can still correct the address; absent for
            an account.
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        email:
          type: string
          description: The email address.
        emailConfirmed:
          type: boolean
          description: Whether the email address is confirmed.
        grade:
          type: string
          description: The customer grade.
          enum:
          - STANDARD
          - VIP
        groups:
          type: array
          description: The IDs of the user's customer groups; absent if there are
            none.
          items:
            type: string
            format: uuid
        guest:
          type: boolean
          description: "True for a guest, whose address is only the contact for their\
            \ orders; otherwise absent."
        id:
          type: string
          format: uuid
          description: The user ID.
        locale:
          type: string
          description: The preferred language.
          enum:
          - ko
          - en
          - fr
        localeIsDefault:
          type: boolean
          description: True if the user has never chosen a language; otherwise absent.
        marketingConsentAt:
          type: string
          format: date-time
          description: When the user consented to marketing; absent without consent.
        name:
          type: string
          description: The user's name.
        passwordless:
          type: boolean
          description: True if the user has no password; otherwise absent.
        role:
          type: string
          description: The user's role.
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
        unclaimed:
          type: boolean
          description: True if the account was imported and has not been claimed;
            otherwise absent.
      required:
      - adult
      - createdAt
      - email
      - emailConfirmed
      - grade
      - id
      - locale
      - name
      - role
    ProviderCode:
      type: object
      description: The callback parameters of a provider login.
      properties:
        code:
          type: string
          description: The OAuth authorisation code.
          maxLength: 4096
          minLength: 1
          pattern: ^\s*\S
        state:
          type: string
          description: The OAuth state value.
          maxLength: 256
          minLength: 1
          pattern: ^\s*\S
      required:
      - code
      - state
    ProviderLink:
      type: object
      description: A login provider linked to an account.
      properties:
        linkedAt:
          type: string
          format: date-time
          description: When the provider was linked.
        provider:
          type: string
          description: The provider ID.
        subject:
          type: string
          description: The user's ID at the provider.
      required:
      - linkedAt
      - provider
      - subject
    ProviderLogin:
      type: object
      description: The result of a provider login.
      properties:
        email:
          type: string
          description: "The email address from the provider, to prefill the next form."
        name:
          type: string
          description: "The name from the provider, to prefill the next form."
        outcome:
          type: string
          description: "The result: `LOGGED_IN`, `ADDRESS_KNOWN` if an existing account\
            \ can be linked, or `UNKNOWN`."
          enum:
          - LOGGED_IN
          - ADDRESS_KNOWN
          - UNKNOWN
      required:
      - outcome
    ProviderPage:
      type: object
      description: The redirect that starts a provider login.
      properties:
        url:
          type: string
          description: The provider's authorisation URL.
      required:
      - url
    ProviderSignUp:
      type: object
      description: A request to create an account from a provider login.
      properties:
        email:
          type: string
          format: email
          description: The email address.
          maxLength: 254
        locale:
          type: string
          description: The preferred language.
          enum:
          - ko
          - en
          - fr
        marketing:
          type: boolean
          description: Whether the user opted in to marketing emails.
        name:
          type: string
          description: The user's name.
          maxLength: 100
          minLength: 1
      required:
      - email
      - locale
      - name
    ProviderStatus:
      type: object
      description: The result of a read-only connection test against an external provider.
      properties:
        detail:
          type: string
          description: "The provider's error code, or the kind of network failure."
        provider:
          type: string
          description: "The provider name, such as `STRIPE`."
        state:
          type: string
          description: The test result.
          enum:
          - WORKS
          - NOT_SET_UP
          - KEY_REJECTED
          - NO_RESPONSE
      required:
      - provider
      - state
    QuoteView:
      type: object
      description: The financial effect of removing items from an order.
      properties:
        deliveryCostAdded:
          type: integer
          format: int64
          description: "The delivery cost added by falling below the free delivery\
            \ threshold, in minor units of the shop's currency."
        discountLost:
          type: integer
          format: int64
          description: "The discount lost by falling below the coupon's minimum, in\
            \ minor units of the shop's currency."
        refund:
          type: integer
          format: int64
          description: "The refund amount, in minor units of the shop's currency;\
            \ 0 for an unpaid order."
        shortfall:
          type: integer
          format: int64
          description: "The cost of the remaining items beyond the amount paid, in\
            \ minor units of the shop's currency. If it is positive, the customer\
            \ cannot cancel the items."
        total:
          type: integer
          format: int64
          description: "The total for the remaining items, in minor units of the shop's\
            \ currency."
      required:
      - deliveryCostAdded
      - discountLost
      - refund
      - shortfall
      - total
    RaisedLimit:
      type: object
      description: A customer-specific limit on unpaid bottles.
      properties:
        bottlesMax:
          type: integer
          format: int32
          description: The maximum number of bottles across the customer's unpaid
            orders; the shop's limit applies if it is higher.
        setAt:
          type: string
          format: date-time
          description: When the limit was set.
        setBy:
          type: string
          description: The name of the administrator who set the limit.
      required:
      - bottlesMax
      - setAt
      - setBy
    ReadingOption:
      type: object
      description: A possible answer to an import question.
      properties:
        highest:
          type: string
          description: The highest parsed value with this option.
        lowest:
          type: string
          description: The lowest parsed value with this option.
        value:
          type: string
          description: The value for the `answers` parameter.
      required:
      - value
    ReadingQuestion:
      type: object
      description: A question about ambiguous values in an import.
      properties:
        answer:
          type: string
          description: The selected option; absent if unanswered.
        id:
          type: string
          description: "The question ID, for the request parameter \"answers\"."
        kind:
          type: string
          description: The question type.
          enum:
          - DECIMAL_MARK
          - UNIT
          - PRICE_PER
          - WORD
          - VAT
          - CASE_SIZE
          - HEADINGS
          - PROPOSED_TYPES
        options:
          type: array
          description: The possible answers.
          items:
            $ref: "#/components/schemas/ReadingOption"
        rows:
          type: integer
          format: int32
          description: The number of affected rows.
        word:
          type: string
          description: "The word in question, if any."
      required:
      - id
      - kind
      - options
      - rows
    Reason:
      type: object
      description: A request to cancel an order's saga.
      properties:
        message:
          type: string
          description: "The message to the customer, shown on the order page and in\
            \ the email."
          maxLength: 500
          minLength: 0
        reason:
          type: string
          description: "The internal reason, recorded in the saga log."
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    Receipt:
      type: object
      description: A signed admission receipt.
      properties:
        receipt:
          type: string
          description: The receipt as a compact JWS.
      required:
      - receipt
    RecentAddress:
      type: object
      description: A delivery address from a previous order.
      properties:
        address:
          $ref: "#/components/schemas/Address"
          description: The delivery address.
        id:
          type: string
          format: uuid
          description: The ID of the most recent order with this address.
        note:
          type: string
          description: The delivery instructions on that order.
      required:
      - address
      - id
    Recipients:
      type: object
      description: The recipients of new order notifications.
      properties:
        addresses:
          type: array
          description: The email addresses notified of each paid order.
          items:
            type: string
            format: email
            maxLength: 254
            minLength: 0
          maxItems: 5
          minItems: 0
      required:
      - addresses
    RecoveryCodes:
      type: object
      description: The recovery codes for two-factor authentication.
      properties:
        recoveryCodes:
          type: array
          description: The single-use codes that can replace a TOTP code.
          items:
            type: string
      required:
      - recoveryCodes
    RefreshToken:
      type: object
      description: A request to refresh or end a session.
      properties:
        refreshToken:
          type: string
          format: password
          description: The session's refresh token.
      required:
      - refreshToken
    Refund:
      type: object
      description: A refund and its processing state.
      properties:
        amount:
          type: integer
          format: int64
          description: "The refund amount, in minor units of the shop's currency."
        attempt:
          type: integer
          format: int32
          description: "The attempt number, starting at 1. A new attempt starts only\
            \ after the provider rejects the previous one."
        dueAt:
          type: string
          format: date-time
          description: When the next automatic processing step is due.
        error:
          type: string
          description: The provider's last failure reason.
        id:
          type: string
          format: uuid
          description: The refund ID; equals the order ID for the refund of the remaining
            balance when an order ends.
        orderId:
          type: string
          format: uuid
          description: The order ID.
        requestedAt:
          type: string
          format: date-time
          description: When the refund was requested.
        settledBy:
          type: string
          description: The name of the staff member who settled the refund.
        settlement:
          type: string
          description: "How staff paid a manually settled refund, as shown to the\
            \ customer."
        since:
          type: string
          format: date-time
          description: When the current state or attempt began.
        state:
          type: string
          description: "The processing state. `ACCEPTED`: in progress at the provider.\
            \ `HELD`: blocked by a dispute or an order in doubt. `DUE`: staff must\
            \ repay an offline payment. `SETTLED`: paid manually. `SET_OFF`: offset\
            \ against an unpaid balance. `CHARGED_BACK`: repaid by a chargeback."
          enum:
          - REQUESTED
          - ACCEPTED
          - HELD
          - FAILED
          - DUE
          - REFUNDED
          - SETTLED
          - SET_OFF
          - CHARGED_BACK
      required:
      - amount
      - attempt
      - id
      - orderId
      - requestedAt
      - since
      - state
    RefundLine:
      type: object
      description: A refunded line item.
      properties:
        name:
          type: string
          description: The wine's name.
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units refunded.
      required:
      - productId
      - quantity
    RefundView:
      type: object
      description: A refund on an order.
      properties:
        amount:
          type: integer
          format: int64
          description: "The refund amount, in minor units of the shop's currency."
        delivery:
          type: integer
          format: int64
          description: "The part of the amount that refunds delivery, in minor units\
            \ of the shop's currency; absent if there is none."
        id:
          type: string
          format: uuid
          description: The refund ID.
        lines:
          type: array
          description: The refunded items.
          items:
            $ref: "#/components/schemas/RefundLine"
        message:
          type: string
          description: The message from staff to the customer.
        reason:
          type: string
          description: The internal note; staff only.
        refundedAt:
          type: string
          format: date-time
          description: When the refund was completed.
        requestedAt:
          type: string
          format: date-time
          description: When the refund was requested.
        settlement:
          type: string
          description: How staff paid a manually settled refund.
        state:
          type: string
          description: "The processing state. `ACCEPTED`: in progress at the provider.\
            \ `HELD`: blocked by a dispute or an order in doubt. `DUE`: staff must\
            \ repay an offline payment. `SETTLED`: paid manually. `SET_OFF`: offset\
            \ against an unpaid balance. `CHARGED_BACK`: repaid by a chargeback."
          enum:
          - REQUESTED
          - ACCEPTED
          - HELD
          - FAILED
          - DUE
          - REFUNDED
          - SETTLED
          - SET_OFF
          - CHARGED_BACK
        status:
          type: string
          description: "The overall status: `PENDING` until the customer has been\
            \ repaid."
          enum:
          - PENDING
          - REFUNDED
      required:
      - amount
      - id
      - lines
      - requestedAt
      - state
      - status
    RefundWebhook:
      type: object
      description: The request body of a webhook.
      properties:
        data:
          $ref: "#/components/schemas/AboutMoney"
          description: The event payload.
        timestamp:
          type: string
          format: date-time
          description: When the event occurred.
        type:
          type: string
          description: The event type.
          enum:
          - refund.completed
          - refund.failed
      required:
      - data
      - timestamp
      - type
    RegionForm:
      type: object
      description: The regional settings to save.
      properties:
        country:
          type: string
          description: The ISO 3166-1 alpha-2 country code.
        currency:
          type: string
          description: The ISO 4217 currency code.
        vatPercent:
          type: number
          description: "An optional VAT rate to save with the region, as a percentage."
          maximum: 100
          minimum: 0
        withdrawalDays:
          type: integer
          format: int32
          description: "The return period, in days from receipt."
          maximum: 365
          minimum: 1
        zone:
          type: string
          description: "The IANA time zone, such as `Europe/Paris`."
      required:
      - country
      - currency
      - withdrawalDays
      - zone
    Reinstatement:
      type: object
      description: A request to reinstate an expired order.
      properties:
        payment:
          $ref: "#/components/schemas/LatePayment"
          description: A payment to record in the same request; omit if the full amount
            is already recorded.
    RelatedEntry:
      type: object
      description: A ballot entry that shares details with other entries or was excluded.
      properties:
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        email:
          type: string
          description: The customer's email address; absent if the account was deleted.
        excludedBy:
          type: string
          description: "The name of the staff member who excluded the entry, if any."
        group:
          type: integer
          format: int32
          description: "The group number, starting at 1 for the largest; can change\
            \ while entries are open."
        groupSize:
          type: integer
          format: int32
          description: The number of entries in the group.
        name:
          type: string
          description: The customer's name; absent if the account was deleted.
        shared:
          type: array
          description: The attributes shared by at least two entries in the group.
          items:
            type: string
            enum:
            - MAILBOX
            - PHONE
            - ADDRESS
            - CARD
          uniqueItems: true
      required:
      - customerId
      - group
      - groupSize
      - shared
    RemarkedRow:
      type: object
      description: An import row with errors or warnings.
      properties:
        incomplete:
          type: boolean
          description: True if the row is kept as a draft despite its errors; otherwise
            absent.
        remarks:
          type: array
          description: The errors and warnings.
          items:
            $ref: "#/components/schemas/ImportRemark"
        row:
          type: integer
          format: int32
          description: "The spreadsheet row number, starting at 1."
        wine:
          type: string
          description: The wine name and vintage; empty if the row has no name.
      required:
      - remarks
      - row
      - wine
    RemindedRelease:
      type: object
      description: A release reminder.
      properties:
        saleId:
          type: string
          format: uuid
          description: The release ID.
      required:
      - saleId
    RepairRun:
      type: object
      description: A repair that an operator ran.
      properties:
        at:
          type: string
          format: date-time
          description: When the repair ran.
        by:
          type: string
          description: The operator's name and ID.
        name:
          type: string
          description: The repair name.
      required:
      - at
      - by
      - name
    RepairStep:
      type: object
      description: One step of a repair.
      properties:
        amount:
          type: integer
          format: int64
          description: "The amount involved, in minor units of the shop's currency."
        text:
          $ref: "#/components/schemas/LocalizedText"
          description: The step description.
      required:
      - text
    Replenishment:
      type: object
      description: A replenishment request to the supplier.
      properties:
        attempts:
          type: integer
          format: int32
          description: The number of requests sent to the supplier.
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        id:
          type: string
          format: uuid
          description: The replenishment ID.
        lastError:
          type: string
          description: The error from the last failed attempt.
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units requested.
        status:
          type: string
          description: The replenishment status.
          enum:
          - OPEN
          - ORDERED
          - FULFILLED
          - FAILED
        updatedAt:
          type: string
          format: date-time
          description: The time of the last update.
      required:
      - attempts
      - createdAt
      - id
      - productId
      - quantity
      - status
      - updatedAt
    ReportCounts:
      type: object
      description: The row counts of a sales report before the limit is applied.
      properties:
        customers:
          type: integer
          format: int32
          description: The number of customers.
        sales:
          type: integer
          format: int32
          description: "The number of releases, ballots and allocations."
        wines:
          type: integer
          format: int32
          description: The number of wines.
      required:
      - customers
      - sales
      - wines
    ReportedSale:
      type: object
      description: A sale referenced by a report.
      properties:
        allocation:
          type: boolean
          description: "True for an allocation, false for a release or ballot."
        name:
          type: string
          description: The sale name.
        saleId:
          type: string
          format: uuid
          description: The sale ID.
      required:
      - allocation
      - name
      - saleId
    RequestedLine:
      type: object
      description: "A line item to cancel, refund or replace."
      properties:
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases).
          maximum: 999
          minimum: 1
      required:
      - productId
      - quantity
    RequiredNotice:
      type: object
      description: A notice that the merchant has to supply.
      properties:
        display:
          type: string
          description: "How it is shown. `TEXT` needs a text, and the others need\
            \ artwork."
          enum:
          - TEXT
          - BANNER
          - EXPANDABLE
        kind:
          type: string
          description: The notice.
          enum:
          - LEGAL_GUARANTEE
          - SALE_TO_MINORS
          - HEALTH_WARNING
      required:
      - display
      - kind
    Reset:
      type: object
      description: A request to reset a password.
      properties:
        password:
          type: string
          format: password
          description: The new password.
          maxLength: 128
          minLength: 10
        token:
          type: string
          format: password
          description: The token from the emailed link.
      required:
      - password
      - token
    RestockSubscription:
      type: object
      description: The status of a back-in-stock subscription.
      properties:
        subscribed:
          type: boolean
          description: Whether the subscription is active.
      required:
      - subscribed
    ReviewGroup:
      type: object
      description: A group of paid orders from different customers with matching details.
      properties:
        orders:
          type: array
          description: The orders in the group.
          items:
            $ref: "#/components/schemas/ReviewedOrder"
        shared:
          type: array
          description: The attributes that the orders share.
          items:
            type: string
            enum:
            - MAILBOX
            - PHONE
            - ADDRESS
            - CARD
          uniqueItems: true
      required:
      - orders
      - shared
    ReviewedOrder:
      type: object
      description: An order in a review group.
      properties:
        address:
          $ref: "#/components/schemas/Address"
          description: The address; delivery orders only.
        clearedBy:
          type: string
          description: The name of the staff member who approved the order.
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        email:
          type: string
          description: The customer's email address; absent if the account was deleted.
        held:
          type: boolean
          description: Whether the order is awaiting staff review.
        id:
          type: string
          format: uuid
          description: The order ID.
        name:
          type: string
          description: The customer's name; absent if the account was deleted.
        quantity:
          type: integer
          format: int32
          description: The number of units ordered.
        status:
          type: string
          description: The order status.
          enum:
          - PENDING
          - BACKORDERED
          - NOTPAYED
          - PAYING
          - PREPARING
          - SHIPPING
          - DELIVERED
          - READY
          - COLLECTED
          - STOCK_OUT
          - TIMEOUT
          - CANCELLED
      required:
      - customerId
      - held
      - id
      - quantity
      - status
    RoleChange:
      type: object
      description: An entry in the audit log of role changes.
      properties:
        at:
          type: string
          format: date-time
          description: When the role changed.
        changedBy:
          type: string
          format: uuid
          description: The ID of the user who made the change.
        changedByEmail:
          type: string
          description: The email address of the user who made the change; absent if
            the account was deleted.
        email:
          type: string
          description: The user's email address; absent if the account was deleted.
        from:
          type: string
          description: The previous role.
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
        id:
          type: string
          format: uuid
          description: The entry ID.
        to:
          type: string
          description: The new role.
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
        userId:
          type: string
          format: uuid
          description: The ID of the affected user.
      required:
      - at
      - changedBy
      - from
      - id
      - to
      - userId
    Round:
      type: object
      description: A round of the drand randomness beacon.
      properties:
        chainHash:
          type: string
          description: "The chain hash, in hexadecimal."
        genesisTime:
          type: integer
          format: int64
          description: "The time of round 1, in seconds since the Unix epoch."
        period:
          type: integer
          format: int32
          description: "The interval between rounds, in seconds."
        publicKey:
          type: string
          description: "The chain's public key, in hexadecimal."
        round:
          type: integer
          format: int64
          description: The round number.
        scheme:
          type: string
          description: The chain's signature scheme.
      required:
      - chainHash
      - genesisTime
      - period
      - publicKey
      - round
      - scheme
    Safeguards:
      type: object
      description: "A release's protection against bots and duplicate accounts. If\
        \ both `confirmedBefore` and `boughtBefore` are set, an account must meet\
        \ only one."
      properties:
        boughtBefore:
          type: boolean
          description: True to admit customers who paid for an order before the release
            was created.
        confirmedBefore:
          type: string
          format: date-time
          description: The time before which an account's email address must have
            been confirmed.
        lotteryWindow:
          type: string
          format: duration
          description: "How long the lottery accepts entries before an opening, as\
            \ an ISO 8601 duration; defaults to one second."
        reviewed:
          type: boolean
          description: "True to hold paid orders for review when different customers\
            \ share a mailbox, phone number, address or card."
    SagaLine:
      type: object
      description: An order line in a saga.
      properties:
        left:
          type: integer
          format: int32
          description: The remaining quantity; absent unless part of the order was
            cancelled or refunded.
        name:
          type: string
          description: The product title in English.
        nameFr:
          type: string
          description: The product title in French.
        nameKo:
          type: string
          description: The product title in Korean.
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units ordered.
      required:
      - productId
      - quantity
    SagaShortage:
      type: object
      description: An order line that could not be reserved.
      properties:
        available:
          type: integer
          format: int32
          description: The number of units available at the time.
        name:
          type: string
          description: The product title in English.
        nameFr:
          type: string
          description: The product title in French.
        nameKo:
          type: string
          description: The product title in Korean.
        productId:
          type: string
          format: uuid
          description: The product ID.
        requested:
          type: integer
          format: int32
          description: The number of units ordered.
      required:
      - available
      - productId
      - requested
    SagaSummary:
      type: object
      description: The counts of open and recently ended sagas.
      properties:
        minutes:
          type: array
          description: The sagas that ended in each minute of the last hour.
          items:
            $ref: "#/components/schemas/Minute"
        open:
          type: array
          description: "The open sagas, by state."
          items:
            $ref: "#/components/schemas/Open"
        undecided:
          type: integer
          format: int64
          description: "The number of open sagas that have not yet published an outcome,\
            \ so their orders are `PENDING`."
      required:
      - minutes
      - open
      - undecided
    SagaView:
      type: object
      description: An order's saga.
      properties:
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        definitionVersion:
          type: integer
          format: int32
          description: The version of the saga definition that this saga follows.
        dueAt:
          type: string
          format: date-time
          description: When the saga's next timeout is due.
        lines:
          type: array
          description: The order lines.
          items:
            $ref: "#/components/schemas/SagaLine"
        log:
          type: array
          description: The saga log; absent in lists.
          items:
            $ref: "#/components/schemas/LogView"
        orderId:
          type: string
          format: uuid
          description: The order ID.
        paused:
          type: boolean
          description: Whether an operator has paused the saga.
        pendingCommand:
          $ref: "#/components/schemas/Pending"
          description: "The command awaiting a reply, if any."
        promoCodeProblem:
          type: string
          description: "Why the coupon was rejected, if it was."
          enum:
          - UNKNOWN
          - NOT_OWNER
          - USED
          - EXPIRED
          - NOT_YET_VALID
          - BELOW_MINIMUM
          - EMAIL_NOT_CONFIRMED
        reason:
          type: string
          description: "The cancellation reason, if any."
          enum:
          - STOCK_OUT
          - PROMO_CODE_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_POS
        shortages:
          type: array
          description: The lines that could not be reserved.
          items:
            $ref: "#/components/schemas/SagaShortage"
        since:
          type: string
          format: date-time
          description: When the current wait began.
        state:
          type: string
          description: The current state.
          enum:
          - ORDER_PENDING
          - CHECK_COUPON
          - CHECK_STOCK
          - AWAIT_STOCK
          - APPLY_COUPON
          - ORDER_COMPLETED
          - COMMIT_STOCK
          - ORDER_PAID
          - ROLLBACK_COMMIT
          - ROLLBACK_COUPON
          - ROLLBACK_STOCK
          - ORDER_CANCELED
        stuckReason:
          type: string
          description: "Why the saga is stuck, if it is."
        updatedAt:
          type: string
          format: date-time
          description: The time of the last update.
        version:
          type: integer
          format: int64
          description: "The version, which increases as the saga changes."
      required:
      - createdAt
      - customerId
      - definitionVersion
      - lines
      - orderId
      - paused
      - since
      - state
      - updatedAt
      - version
    SaleCancellationView:
      type: object
      description: The progress of a sale cancellation.
      properties:
        cancelled:
          type: integer
          format: int32
          description: "The number of orders cancelled, or from which the wine was\
            \ removed."
        finished:
          type: boolean
          description: Whether the cancellation is complete.
        message:
          type: string
          description: The cancellation message sent to customers.
        notified:
          type: integer
          format: int32
          description: The number of customers notified.
        open:
          type: integer
          format: int32
          description: The number of orders still to cancel.
        requestedAt:
          type: string
          format: date-time
          description: When the cancellation was requested.
        sent:
          type: array
          description: "The IDs of orders that were already shipped or collected,\
            \ and are not cancelled."
          items:
            type: string
            format: uuid
      required:
      - cancelled
      - finished
      - message
      - notified
      - open
      - requestedAt
      - sent
    SaleEarnings:
      type: object
      description: "The revenue of one release, ballot or allocation."
      properties:
        figures:
          $ref: "#/components/schemas/SalesFigures"
          description: The sales totals.
        sale:
          $ref: "#/components/schemas/ReportedSale"
          description: The sale that earned the revenue.
      required:
      - figures
      - sale
    SaleItem:
      type: object
      description: One wine in a sale.
      properties:
        cancellationMessage:
          type: string
          description: The merchant's cancellation message; present only after cancellation.
        missing:
          type: integer
          format: int32
          description: The additional units needed before the sale can open.
        perCustomer:
          type: integer
          format: int32
          description: "The purchase limit per customer, in units."
        price:
          type: integer
          format: int64
          description: "The unit price, in minor units of the shop's currency, once\
            \ known."
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases) in the sale.
        remaining:
          type: integer
          format: int64
          description: "The units available to a new customer, excluding those reserved\
            \ for later tiers."
        status:
          type: string
          description: The sale status of this wine.
          enum:
          - SCHEDULED
          - OPEN
          - SOLD_OUT
          - PAUSED
          - CLOSED
        tiers:
          type: array
          description: "The access tiers, in opening order. Without tiers, the sale\
            \ opens to all customers at once."
          items:
            $ref: "#/components/schemas/Tier"
        unpaid:
          type: integer
          format: int64
          description: The reserved units that are released unless paid for; present
            only while the sale is open.
        waiting:
          type: integer
          format: int64
          description: The number of customers on the waitlist.
      required:
      - perCustomer
      - productId
      - quantity
      - remaining
      - status
      - waiting
    SalePatch:
      type: object
      description: A partial update of a sale. Omitted fields are unchanged.
      properties:
        arrivalsPerSecond:
          type:
          - integer
          - "null"
          format: int32
          description: "The entry queue's admission rate, in customers per second,\
            \ or 0 for no limit; null resets it to the default."
        ballot:
          $ref: "#/components/schemas/BallotForm"
          description: "The ballot's schedule and rules, replaced as a whole."
        endsAt:
          type: string
          format: date-time
          description: When the sale ends.
        hasWaitlist:
          type: boolean
          description: Whether customers can join a waitlist once the release sells
            out.
        items:
          type: array
          description: "The wines on offer, replacing all existing items."
          items:
            $ref: "#/components/schemas/NewSaleItem"
          maxItems: 12
          minItems: 1
          x-nullable: true
        message:
          type:
          - string
          - "null"
          description: The message in an allocation's future offers; null removes
            it.
        minimumBottles:
          type:
          - integer
          - "null"
          format: int32
          description: "The minimum order size, in bottles; null removes the minimum."
        name:
          type: string
          description: The sale name.
          maxLength: 200
          minLength: 0
          pattern: "^(?:\\P{Cc}*[^\\s\\p{Cc}]\\P{Cc}*)$"
        paymentMethods:
          type:
          - array
          - "null"
          description: The accepted payment methods; null resets them to the shop's
            methods.
          items:
            $ref: "#/components/schemas/PaymentMethodForm"
          x-nullable: true
        paymentWindow:
          type:
          - string
          - "null"
          format: duration
          description: "The payment window for waitlist, ballot, allocation request\
            \ and staff-placed orders, as an ISO 8601 duration; null resets it to\
            \ the shop's default."
        perCustomer:
          type: integer
          format: int32
          description: "The purchase limit per customer, in units."
          maximum: 999
          minimum: 1
        price:
          type:
          - integer
          - "null"
          format: int64
          description: "The unit price, in minor units of the shop's currency; null\
            \ resets it to the list price."
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases) in the sale.
          maximum: 1000000
          minimum: 1
        safeguards:
          description: "The bot protection settings, replaced as a whole; null removes\
            \ them."
          oneOf:
          - $ref: "#/components/schemas/Safeguards"
          - type: "null"
        startsAt:
          type: string
          format: date-time
          description: When the sale is scheduled to start.
        tiers:
          type:
          - array
          - "null"
          description: The access tiers; null opens the sale to all customers at once.
          items:
            $ref: "#/components/schemas/Tier"
          x-nullable: true
    SaleProgress:
      type: object
      description: The current state of a release or allocation.
      properties:
        endsAt:
          type: string
          format: date-time
          description: When the sale ends.
        items:
          type: array
          description: The state of each item.
          items:
            $ref: "#/components/schemas/ItemProgress"
        opensAt:
          type: string
          format: date-time
          description: When the sale opens.
        productId:
          type: string
          format: uuid
          description: The product ID of the first item.
        quantity:
          type: integer
          format: int32
          description: The number of units of the first item.
        release:
          type: boolean
          description: "True for a release, false for an allocation."
        saleId:
          type: string
          format: uuid
          description: The sale ID.
        stage:
          type: string
          description: The sale's stage.
          enum:
          - SCHEDULED
          - OPEN
          - SOLD_OUT
          - ENDED
          - CANCELED
      required:
      - endsAt
      - items
      - opensAt
      - productId
      - quantity
      - release
      - saleId
      - stage
    SaleStory:
      type: object
      description: The merchant's description of a sale.
      properties:
        picture:
          type: string
          description: "The file name of an uploaded image, served under `/api/shop/pictures/`."
        text:
          $ref: "#/components/schemas/LocalizedText"
          description: "The description as plain text, with line breaks preserved."
    SaleView:
      type: object
      description: A sale. Top-level wine fields describe the first item.
      properties:
        arrivalsPerSecond:
          type: integer
          format: int32
          description: "The entry queue's admission rate, in customers per second,\
            \ or 0 for no limit; defaults to 2,000."
        available:
          type: integer
          format: int32
          description: The units in stock for the sale; present only if stock is insufficient.
        ballot:
          $ref: "#/components/schemas/BallotView"
          description: The rules and progress; ballots only.
        cancellationMessage:
          type: string
          description: The merchant's cancellation message; present only after cancellation.
        endsAt:
          type: string
          format: date-time
          description: When the sale ends.
        hasWaitlist:
          type: boolean
          description: Whether customers can join a waitlist once the release sells
            out.
        id:
          type: string
          format: uuid
          description: The sale ID.
        items:
          type: array
          description: The wines on offer.
          items:
            $ref: "#/components/schemas/SaleItem"
        kind:
          type: string
          description: The sale type; absent for a release.
          enum:
          - RELEASE
          - ALLOCATION
          - BALLOT
        lotteryHash:
          type: string
          description: The hash of the secret that orders lottery entries before an
            opening.
        minimumBottles:
          type: integer
          format: int32
          description: "The minimum order size across the sale's wines, in bottles;\
            \ 0 for no minimum."
        missing:
          type: integer
          format: int32
          description: The additional units needed before the sale can open.
        name:
          type: string
          description: The sale name.
        now:
          type: string
          format: date-time
          description: "The server time, for countdowns that must not depend on the\
            \ client's clock."
        paymentMethods:
          type: array
          description: The accepted payment methods; defaults to all of the shop's
            methods.
          items:
            $ref: "#/components/schemas/OfferedMethod"
        paymentWindow:
          type: string
          format: duration
          description: "The payment window for waitlist, ballot, allocation request\
            \ and staff-placed orders, as an ISO 8601 duration; absent for the shop's\
            \ default, which a release or ballot adopts when it opens."
        perCustomer:
          type: integer
          format: int32
          description: "The purchase limit per customer, counting paid and unpaid\
            \ units."
        price:
          type:
          - integer
          - "null"
          format: int64
          description: "The unit price, in minor units of the shop's currency; null\
            \ if the list price applies and is not yet known."
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units (bottles or cases) in the sale.
        reason:
          type: string
          description: Why the sale has not opened (`NOT_ENOUGH_STOCK`) or is paused
            (`OPERATOR` or `DRIFT`).
        remaining:
          type: integer
          format: int64
          description: "The units available to a new customer, excluding those reserved\
            \ for later tiers."
        safeguards:
          $ref: "#/components/schemas/Safeguards"
          description: The protection against bots and duplicate accounts.
        startsAt:
          type: string
          format: date-time
          description: When the sale is scheduled to start.
        status:
          type: string
          description: The sale status.
          enum:
          - SCHEDULED
          - OPEN
          - SOLD_OUT
          - PAUSED
          - CLOSED
        tiers:
          type: array
          description: "The access tiers, in opening order. Without tiers, the sale\
            \ opens to all customers at once."
          items:
            $ref: "#/components/schemas/Tier"
        unpaid:
          type: integer
          format: int64
          description: The reserved units that are released unless paid for; present
            only while the sale is open.
        waiting:
          type: integer
          format: int64
          description: The number of customers on the waitlist.
      required:
      - endsAt
      - hasWaitlist
      - id
      - name
      - now
      - perCustomer
      - price
      - productId
      - quantity
      - remaining
      - startsAt
      - status
      - waiting
    SaleWebhook:
      type: object
      description: The request body of a webhook.
      properties:
        data:
          $ref: "#/components/schemas/SaleProgress"
          description: The event payload.
        timestamp:
          type: string
          format: date-time
          description: When the event occurred.
        type:
          type: string
          description: The event type.
          enum:
          - sale.changed
      required:
      - data
      - timestamp
      - type
    Sales:
      type: object
      description: The payment statement totals.
      properties:
        orders:
          type: integer
          format: int64
          description: "The number of paid orders, less those whose payment was corrected."
        paid:
          type: integer
          format: int64
          description: "The payments received, in minor units of the shop's currency."
        returned:
          type: integer
          format: int64
          description: "The refunds and chargebacks, including those of earlier payments,\
            \ in minor units of the shop's currency."
      required:
      - orders
      - paid
      - returned
    SalesFigures:
      type: object
      description: The totals of one sales report row.
      properties:
        bottles:
          type: integer
          format: int64
          description: "The net units in bottles, counting each case by its pack size."
        discounts:
          type: integer
          format: int64
          description: "The price reductions from coupons and amount-only refunds,\
            \ in minor units of the shop's currency."
        gross:
          type: integer
          format: int64
          description: "The payments less refunds and chargebacks, in minor units\
            \ of the shop's currency."
        net:
          type: integer
          format: int64
          description: "The gross amount less VAT, in minor units of the shop's currency."
        orders:
          type: integer
          format: int64
          description: "The number of paid orders, less those whose payment was corrected."
        paid:
          type: integer
          format: int64
          description: "The payments received, in minor units of the shop's currency."
        returned:
          type: integer
          format: int64
          description: "The refunds and chargebacks, including those of earlier payments,\
            \ in minor units of the shop's currency."
        units:
          type: integer
          format: int64
          description: "The bottles or cases paid for, less those refunded."
        vat:
          type: integer
          format: int64
          description: "The VAT included in `gross`, in minor units of the shop's\
            \ currency."
      required:
      - bottles
      - discounts
      - gross
      - net
      - orders
      - paid
      - returned
      - units
      - vat
    SalesReport:
      type: object
      description: "A sales report for a period. Amounts count on the transaction\
        \ date, so the gross total matches the payment statement. Rankings are sorted\
        \ by gross amount, highest first."
      properties:
        counts:
          $ref: "#/components/schemas/ReportCounts"
          description: The row counts before the limit is applied.
        customers:
          type: array
          description: The sales by customer.
          items:
            $ref: "#/components/schemas/CustomerSales"
        days:
          type: array
          description: The sales for each day of the period.
          items:
            $ref: "#/components/schemas/DaySales"
        delivery:
          $ref: "#/components/schemas/SalesFigures"
          description: "The delivery charges, which add up to the total with `wines`\
            \ and `other`."
        from:
          type: string
          format: date
          description: The first day of the period; absent if a sale without transactions
            was requested without a period.
        methods:
          type: array
          description: "The sales by payment method, for methods with transactions."
          items:
            $ref: "#/components/schemas/PaymentMethodSales"
        other:
          $ref: "#/components/schemas/SalesFigures"
          description: "The amounts that match no line item, such as a late charge\
            \ for a different amount."
        outsideSales:
          $ref: "#/components/schemas/SalesFigures"
          description: "The catalogue orders, which add up to the total with `sales`."
        sale:
          $ref: "#/components/schemas/ReportedSale"
          description: "The sale that the report is filtered by, if any."
        sales:
          type: array
          description: "The revenue by release, ballot or allocation."
          items:
            $ref: "#/components/schemas/SaleEarnings"
        total:
          $ref: "#/components/schemas/SalesFigures"
          description: The totals for the period.
        until:
          type: string
          format: date
          description: The last day of the period; absent whenever `from` is.
        wines:
          type: array
          description: The sales by wine.
          items:
            $ref: "#/components/schemas/WineSales"
      required:
      - counts
      - customers
      - days
      - delivery
      - methods
      - other
      - outsideSales
      - sales
      - total
      - wines
    SavedChoices:
      type: object
      description: "The choices of a customer's last 100 orders, which every checkout\
        \ preselects."
      properties:
        addresses:
          type: array
          description: "The last 10 distinct delivery addresses, newest first."
          items:
            $ref: "#/components/schemas/RecentAddress"
        confirmedAge:
          type: integer
          format: int32
          description: "The highest minimum age that the customer confirmed, in years."
        fulfilmentType:
          type: string
          description: The fulfilment method of the last order that has one.
          enum:
          - PICKUP
          - DELIVERY
        method:
          type: string
          description: The offline payment method of that order.
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
        storeId:
          type: string
          format: uuid
          description: The pick-up store of that order.
        unpaidOrderId:
          type: string
          format: uuid
          description: "The last order that is pending, or awaits an online payment."
      required:
      - addresses
    Score:
      type: object
      description: A critic's rating of a wine.
      properties:
        critic:
          type: string
          description: The name of the critic or publication.
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^;]*)$"
        outOf:
          type: integer
          format: int32
          description: "The maximum of the critic's scale, such as 20 or 5; defaults\
            \ to 100."
          maximum: 100
          minimum: 1
        points:
          type: number
          description: The points awarded.
          minimum: 0
      required:
      - critic
      - points
    Second:
      type: object
      additionalProperties:
        type: integer
        format: int64
      description: A release's activity in one second. Each non-zero counter is an
        additional property.
      properties:
        at:
          type: string
          format: date-time
          description: The start of the second.
      required:
      - at
    SettingsChange:
      type: object
      description: An entry in the settings history.
      properties:
        after:
          type: object
          additionalProperties: {}
          description: The section's new values.
        at:
          type: string
          format: date-time
          description: When the change was saved.
        before:
          type: object
          additionalProperties: {}
          description: The section's previous values; absent for the first version
            of a legal text.
        changedBy:
          type: string
          format: uuid
          description: The administrator's account ID.
        changedByName:
          type: string
          description: The administrator's name at the time.
        section:
          type: string
          description: The section that changed.
          enum:
          - OPENING
          - BRANDING
          - MERCHANT
          - REGION
          - TERMS
          - PRIVACY
          - NOTICES
          - CONTENT
          - DELIVERY
          - PICKUP
          - VAT
          - INVOICES
          - TIMES_TO_PAY
          - LIMITS
          - AGE
          - LANGUAGES
          - PAYMENT_METHODS
        version:
          type: integer
          format: int64
          description: The settings version after the change.
      required:
      - after
      - at
      - changedBy
      - changedByName
      - section
      - version
    SettingsView:
      type: object
      description: "The shop settings, with metadata for editing them."
      properties:
        countries:
          type: array
          description: All accepted country codes.
          items:
            type: string
        lastChanges:
          type: array
          description: The latest change to each saved section. Sections that were
            never saved use the configured defaults.
          items:
            $ref: "#/components/schemas/SettingsChange"
        proposals:
          type: array
          description: The suggested settings for each known country.
          items:
            $ref: "#/components/schemas/CountryRules"
        regionFixed:
          type: boolean
          description: Whether the currency and time zone are locked because an order
            exists.
        requiredNotices:
          type: array
          description: The notices that the law of the shop's country prescribes.
          items:
            $ref: "#/components/schemas/RequiredNotice"
        settings:
          $ref: "#/components/schemas/ShopSettings"
          description: The current shop settings.
      required:
      - countries
      - lastChanges
      - proposals
      - regionFixed
      - requiredNotices
      - settings
    Settlement:
      type: object
      description: A request to settle a refund manually.
      properties:
        settlement:
          type: string
          description: How the refund was paid; shown to the customer.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - settlement
    ShareOrder:
      type: object
      description: An order placed from an allocation.
      properties:
        orderId:
          type: string
          format: uuid
          description: The order ID.
        paid:
          type: boolean
          description: Whether the order is paid.
        quantity:
          type: integer
          format: int32
          description: The number of units ordered.
      required:
      - orderId
      - paid
      - quantity
    ShareView:
      type: object
      description: "A customer's allocation share, excluding ended orders."
      properties:
        declined:
          type: boolean
          description: Whether the customer declined the offer.
        granted:
          type: integer
          format: int32
          description: The requested units that were granted.
        grantedManually:
          type: integer
          format: int32
          description: The units granted manually by staff.
        orders:
          type: array
          description: The customer's orders from the allocation.
          items:
            $ref: "#/components/schemas/ShareOrder"
        quantity:
          type: integer
          format: int32
          description: The units offered.
        requested:
          type: integer
          format: int32
          description: The additional units requested.
        taken:
          type: integer
          format: int32
          description: The units ordered from the share.
      required:
      - declined
      - granted
      - grantedManually
      - orders
      - quantity
      - requested
      - taken
    ShipmentView:
      type: object
      description: An order's shipment.
      properties:
        carrier:
          type: string
          description: The carrier name.
        parcels:
          type: array
          description: All parcels in the shipment.
          items:
            $ref: "#/components/schemas/Parcel"
        trackingNumber:
          type: string
          description: The first parcel's tracking number.
      required:
      - carrier
      - parcels
      - trackingNumber
    ShippedVolume:
      type: object
      description: A volume of wine.
      properties:
        bottles:
          type: integer
          format: int64
          description: "The number of bottles, counting each case by its pack size."
        bottlesWithoutSize:
          type: integer
          format: int64
          description: The bottles excluded from `litres` because their wine is not
            in the catalogue.
        litres:
          type: number
          description: The volume in litres.
      required:
      - bottles
      - bottlesWithoutSize
      - litres
    ShopLanguages:
      type: object
      description: The language settings.
      properties:
        offered:
          type: array
          description: "The offered languages, primary language first; empty to use\
            \ the defaults for the shop's country."
          items:
            type: string
            enum:
            - ko
            - en
            - fr
      required:
      - offered
    ShopRegion:
      type: object
      description: The regional settings. The time zone and currency cannot change
        once an order exists.
      properties:
        country:
          type: string
          description: The seller's ISO 3166-1 alpha-2 country code.
        currency:
          type: string
          description: The ISO 4217 currency code.
        withdrawalDays:
          type: integer
          format: int32
          description: "The return period, in days from receipt."
        zone:
          type: string
          description: The time zone for displayed times and day boundaries.
      required:
      - country
      - currency
      - withdrawalDays
      - zone
    ShopSettings:
      type: object
      description: A versioned snapshot of all shop settings.
      properties:
        age:
          $ref: "#/components/schemas/AgeRule"
          description: The age verification settings.
        branding:
          $ref: "#/components/schemas/Branding"
          description: "The name, logo and colour."
        content:
          $ref: "#/components/schemas/ContentPages"
          description: The content pages.
        delivery:
          $ref: "#/components/schemas/DeliveryOffer"
          description: The delivery settings.
        invoices:
          $ref: "#/components/schemas/Invoicing"
          description: The invoice settings.
        languages:
          $ref: "#/components/schemas/ShopLanguages"
          description: The language settings.
        limits:
          $ref: "#/components/schemas/CustomerLimits"
          description: The per-customer limits.
        merchant:
          $ref: "#/components/schemas/Merchant"
          description: The business details.
        notices:
          $ref: "#/components/schemas/LegalNotices"
          description: The prescribed notices.
        opening:
          $ref: "#/components/schemas/Opening"
          description: The launch status.
        paymentMethods:
          $ref: "#/components/schemas/PaymentMethods"
          description: The payment method settings.
        pickup:
          $ref: "#/components/schemas/PickupOffer"
          description: The pick-up settings.
        region:
          $ref: "#/components/schemas/ShopRegion"
          description: The regional settings.
        texts:
          $ref: "#/components/schemas/LegalTexts"
          description: The legal texts.
        timesToPay:
          $ref: "#/components/schemas/TimesToPay"
          description: The payment windows.
        vat:
          $ref: "#/components/schemas/Vat"
          description: The VAT settings.
        version:
          type: integer
          format: int64
          description: "The version, which increases with each saved change; 0 for\
            \ the initial settings."
      required:
      - age
      - branding
      - content
      - delivery
      - invoices
      - languages
      - limits
      - merchant
      - notices
      - opening
      - paymentMethods
      - pickup
      - region
      - texts
      - timesToPay
      - vat
      - version
    ShopView:
      type: object
      description: "The shop's public business details, branding and selling terms."
      properties:
        accent:
          type: string
          description: "The brand colour, as `#rrggbb`."
        address:
          type: string
          description: The business address.
        ageToConfirm:
          type: integer
          format: int32
          description: "The minimum age that buyers must confirm, in years; absent\
            \ if an identity provider verifies it."
        businessNumber:
          type: string
          description: The business registration number.
        colours:
          type: object
          additionalProperties:
            type: string
          description: "The CSS custom properties derived from `accent`, adjusted\
            \ for contrast."
        country:
          type: string
          description: The seller's ISO 3166-1 alpha-2 country code.
        currency:
          type: string
          description: The ISO 4217 currency code.
        currencyDigits:
          type: integer
          format: int32
          description: The number of decimals of the currency; all amounts are in
            its minor unit.
        email:
          type: string
          description: The contact email address.
        ingredientsFromVintage:
          type: integer
          format: int32
          description: "The first vintage whose ingredients and energy must be shown.\
            \ If present, the law also requires the allergens of every wine."
        intro:
          $ref: "#/components/schemas/LocalizedText"
          description: The home page introduction.
        invoices:
          type: boolean
          description: Whether invoices are issued for payments; absent if the shop
            has never issued any.
        languages:
          type: array
          description: "The offered languages, primary language first."
          items:
            type: string
            enum:
            - ko
            - en
            - fr
        logo:
          type: string
          description: The logo's URL path.
        mailOrderNumber:
          type: string
          description: The Korean mail-order registration number.
        name:
          type: string
          description: The seller's legal name.
        notices:
          type: array
          description: The prescribed notices that the merchant has supplied.
          items:
            $ref: "#/components/schemas/NoticeView"
        open:
          type: boolean
          description: Whether the merchant has opened the shop.
        pages:
          type: array
          description: "The content pages, in menu order."
          items:
            $ref: "#/components/schemas/ContentLink"
        paymentMethods:
          type: array
          description: The enabled payment methods; fewer may apply to a given customer
            or sale.
          items:
            type: string
            enum:
            - PROVIDER
            - AT_PICKUP
            - TRANSFER
        phone:
          type: string
          description: The contact phone number.
        picture:
          type: string
          description: The URL path of the home page image.
        pricePerLitre:
          type: boolean
          description: Whether prices are also shown per litre.
        privacy:
          type: string
          description: The current version of the privacy policy.
        representative:
          type: string
          description: The business's legal representative.
        shopName:
          type: string
          description: The shop's display name.
        terms:
          type: string
          description: The current version of the terms of sale.
        trial:
          type: boolean
          description: "Whether the shop is in trial mode, in which no order is shipped."
        withdrawalDays:
          type: integer
          format: int32
          description: "The return period, in days."
        zone:
          type: string
          description: The time zone in which times are displayed.
      required:
      - country
      - currency
      - currencyDigits
      - open
      - pricePerLitre
      - privacy
      - shopName
      - terms
      - trial
      - withdrawalDays
      - zone
    ShortOrder:
      type: object
      description: A paid order for a product with a shortage.
      properties:
        missing:
          type: integer
          format: int32
          description: The number of missing units; the order is on hold unless this
            is 0.
        orderId:
          type: string
          format: uuid
          description: The order ID.
        quantity:
          type: integer
          format: int32
          description: The number of units in the order.
      required:
      - missing
      - orderId
      - quantity
    ShortText:
      type: object
      description: "A short text, by language."
      properties:
        en:
          type: string
          description: The English text.
          maxLength: 400
          minLength: 0
        fr:
          type: string
          description: The French text.
          maxLength: 400
          minLength: 0
        ko:
          type: string
          description: The Korean text.
          maxLength: 400
          minLength: 0
    Side:
      type: object
      description: A pool item's counts in one data store.
      properties:
        epoch:
          type: integer
          format: int32
          description: "The pool's generation, which increases when it is rebuilt."
        free:
          type: integer
          format: int64
          description: The number of available units.
        held:
          type: integer
          format: int64
          description: The number of reserved units.
        inFlight:
          type: integer
          format: int64
          description: The number of units in changes that have not yet reached the
            other store.
        sold:
          type: integer
          format: int64
          description: The number of units sold.
        waiting:
          type: integer
          format: int64
          description: The waitlist length.
        withdrawn:
          type: integer
          format: int64
          description: The number of units withdrawn from the pool.
      required:
      - epoch
      - free
      - held
      - inFlight
      - sold
      - waiting
      - withdrawn
    SignUp:
      type: object
      description: A request to create an account.
      properties:
        email:
          type: string
          format: email
          description: The email address.
          maxLength: 254
        locale:
          type: string
          description: The preferred language.
          enum:
          - ko
          - en
          - fr
        marketing:
          type: boolean
          description: Whether the user opted in to marketing emails.
        name:
          type: string
          description: The user's name.
          maxLength: 100
          minLength: 1
        password:
          type: string
          format: password
          description: "The password: 10 to 128 characters, and not easy to guess."
          maxLength: 128
          minLength: 10
        proof:
          type: string
          description: "The ALTCHA proof-of-work payload, after a `PROOF_REQUIRED`\
            \ response."
          maxLength: 1000
          minLength: 0
      required:
      - email
      - name
      - password
    SkuLookup:
      type: object
      description: A bulk SKU lookup.
      properties:
        ids:
          type: array
          description: The product IDs.
          items:
            type: string
            format: uuid
          maxItems: 1000
          minItems: 0
      required:
      - ids
    Spending:
      type: object
      description: A customer's purchase totals.
      properties:
        lastOrderAt:
          type: string
          format: date-time
          description: The time of the most recent purchase; absent if there is none.
        orders:
          type: integer
          format: int32
          description: The number of paid orders.
        spent:
          type: integer
          format: int64
          description: "The amount paid, less refunds and chargebacks, in minor units\
            \ of the shop's currency."
      required:
      - orders
      - spent
    StaffAction:
      type: object
      description: An audit log entry for an order change made by a staff member or
        an API key.
      properties:
        at:
          type: string
          format: date-time
          description: When the change was made.
        by:
          type: string
          description: The name of the staff member or API key.
        status:
          type: string
          description: The order status after the change.
          enum:
          - PENDING
          - BACKORDERED
          - NOTPAYED
          - PAYING
          - PREPARING
          - SHIPPING
          - DELIVERED
          - READY
          - COLLECTED
          - STOCK_OUT
          - TIMEOUT
          - CANCELLED
        subject:
          type: string
          description: The part of the order that changed.
          enum:
          - STATUS
          - REFUND
          - WITHDRAWAL
          - PAYMENT
          - DETAILS
      required:
      - at
      - by
      - status
      - subject
    StaffMember:
      type: object
      description: An active or invited staff member.
      properties:
        email:
          type: string
          description: The email address.
        id:
          type: string
          format: uuid
          description: The user ID.
        name:
          type: string
          description: The staff member's name.
        role:
          type: string
          description: The current or offered role.
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
        status:
          type: string
          description: Whether the user is invited or active.
          enum:
          - INVITED
          - ACTIVE
        twoFactor:
          type: boolean
          description: True in the staff list if two-factor authentication is enabled;
            otherwise absent.
      required:
      - email
      - id
      - name
      - role
      - status
    Start:
      type: object
      description: A request to create a payment session.
      properties:
        confirmedAge:
          type: integer
          format: int32
          description: "The minimum age that the customer confirmed, in years."
          maximum: 25
          minimum: 18
        fulfilment:
          $ref: "#/components/schemas/NewFulfilment"
          description: A pick-up or delivery choice to save in the same request.
        opensWindow:
          type: boolean
          description: "True if the customer is opening the provider's payment window\
            \ now. The payment then counts as in progress, and the order gets a grace\
            \ period at its deadline."
        termsVersion:
          type: string
          description: "The version of the terms of sale shown to the customer, for\
            \ an order created without a checkout."
          maxLength: 40
          minLength: 1
    State:
      type: object
      description: A user's two-factor authentication status.
      properties:
        "on":
          type: boolean
          description: Whether two-factor authentication is enabled.
        required:
          type: boolean
          description: True if the user's role requires it; otherwise absent.
      required:
      - "on"
    StatementQuestion:
      type: object
      description: A question about the rows of a bank's spreadsheet.
      properties:
        answer:
          type: string
          description: "The given or saved answer, or the one that the file proves;\
            \ absent while open."
          enum:
          - CREDIT
          - BOOKED
          - DEBIT
          - PENDING
          - REVERSAL
          - SKIP
        column:
          type: string
          description: "The column's header, or its letters if it has none; empty\
            \ for `ROW`."
        id:
          type: string
          description: "The question ID, which is the same in each file with these\
            \ columns."
        options:
          type: array
          description: "The allowed answers. `CREDIT` is money received, and `BOOKED`\
            \ leaves the direction to the rest of the row. A row with any other answer\
            \ is never a payment. `SKIP` is for balances, totals and failed transactions."
          items:
            type: string
            enum:
            - CREDIT
            - BOOKED
            - DEBIT
            - PENDING
            - REVERSAL
            - SKIP
        required:
          type: boolean
          description: "Whether any of these rows has a positive amount, and so could\
            \ become a payment."
        rows:
          type: integer
          format: int32
          description: The number of rows that the answer applies to.
        subject:
          type: string
          description: "What is asked. `AMOUNT`: the direction of a positive amount.\
            \ `VALUE`: the meaning of a value in a direction, status or type column.\
            \ `ROW`: whether rows with this text are transfers, because they have\
            \ no payer or look like a balance."
          enum:
          - AMOUNT
          - VALUE
          - ROW
        value:
          type: string
          description: The cell's value or the row's words; may be empty.
      required:
      - column
      - id
      - options
      - required
      - rows
      - subject
      - value
    StatementQuestions:
      type: object
      description: The questions about a bank's spreadsheet.
      properties:
        questions:
          type: array
          description: Up to 120 questions; the required and open ones come first.
          items:
            $ref: "#/components/schemas/StatementQuestion"
      required:
      - questions
    StatisticsView:
      type: object
      additionalProperties:
        type: integer
        format: int64
      description: A release's statistics. Each counter's total is an additional property.
      properties:
        series:
          type: array
          description: "The time series, with one element for each second with activity."
          items:
            $ref: "#/components/schemas/Second"
      required:
      - series
    StockLineResult:
      type: object
      description: The result of one stock update line.
      properties:
        line:
          type: integer
          format: int32
          description: "The position in the request or row in the file, starting at\
            \ 1."
        number:
          type: string
          description: The product identifier given in the line.
        outcome:
          type: string
          description: "The result. `SUPERSEDED` means that a later count already\
            \ covers the line, and `CONFLICT` that the same reference or count time\
            \ was recorded with another quantity."
          enum:
          - RECORDED
          - ALREADY_RECORDED
          - SUPERSEDED
          - CONFLICT
          - UNKNOWN
          - AMBIGUOUS
          - INVALID
        productId:
          type: string
          format: uuid
          description: "The ID of the matched product, if any."
      required:
      - line
      - number
      - outcome
    StockReceipt:
      type: object
      description: A request to receive stock.
      properties:
        quantity:
          type: integer
          format: int32
          description: The number of units received.
          maximum: 1000000
          minimum: 1
        reference:
          type: string
          description: The receipt's unique reference; duplicates are ignored.
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        saleId:
          type: string
          format: uuid
          description: The ID of the sale to reserve the units for.
      required:
      - quantity
      - reference
    StockShortage:
      type: object
      description: A product with too little stock for its paid orders.
      properties:
        missing:
          type: integer
          format: int32
          description: The number of missing units.
        name:
          type: string
          description: The product name.
        orders:
          type: array
          description: "The product's paid orders that are still in the shop, newest\
            \ first."
          items:
            $ref: "#/components/schemas/ShortOrder"
        productId:
          type: string
          format: uuid
          description: The product ID.
      required:
      - missing
      - name
      - orders
      - productId
    StockUpdate:
      type: object
      description: A stock update from a point of sale (POS).
      properties:
        at:
          type: string
          format: date-time
          description: When the units were sold or counted; required for `COUNT`.
        kind:
          type: string
          description: "`DIFFERENCES` for relative adjustments, or `COUNT` for a stocktake\
            \ that includes paid units still in the shop."
          enum:
          - DIFFERENCES
          - COUNT
        lines:
          type: array
          description: The quantities by product.
          items:
            $ref: "#/components/schemas/StockUpdateLine"
          maxItems: 200
          minItems: 1
        reference:
          type: string
          description: "The deduplication reference, such as a receipt number; required\
            \ for `DIFFERENCES`."
          maxLength: 100
          minLength: 0
      required:
      - kind
      - lines
    StockUpdateLine:
      type: object
      description: "A stock update line, which identifies its product by ID, SKU or\
        \ barcode."
      properties:
        barcode:
          type: string
          description: The product barcode.
          maxLength: 500
          minLength: 0
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: "The units counted, or the change in units (negative for a\
            \ sale)."
          maximum: 1000000
          minimum: -1000000
        sku:
          type: string
          description: The merchant's stock keeping unit (SKU).
          maxLength: 100
          minLength: 0
      required:
      - quantity
    StockUpdateResult:
      type: object
      description: The result or preview of a stock update.
      properties:
        lines:
          type: array
          description: The result of each line.
          items:
            $ref: "#/components/schemas/StockLineResult"
        wines:
          type: array
          description: The products whose stock changes.
          items:
            $ref: "#/components/schemas/WineStockChange"
      required:
      - lines
      - wines
    StockView:
      type: object
      description: A product's inventory levels.
      properties:
        allotted:
          type: integer
          format: int32
          description: The number of units that scheduled and open sales have left
            to sell.
        available:
          type: integer
          format: int32
          description: The number of units that can be ordered now.
        drift:
          type: integer
          format: int64
          description: The difference in units between the counters and the ledger
            and holds; any value but 0 indicates a bug.
        held:
          type: integer
          format: int32
          description: The number of units reserved by unexpired holds and sales.
        missing:
          type: integer
          format: int32
          description: The number of units missing from paid orders because they were
            sold at the point of sale.
        movementsTotal:
          type: integer
          format: int64
          description: "The sum of the stock ledger, which must equal `onHand`."
        onHand:
          type: integer
          format: int32
          description: "The number of unsold units, including reserved ones."
        productId:
          type: string
          format: uuid
          description: The product ID.
        waiting:
          type: integer
          format: int32
          description: The number of backorders.
      required:
      - allotted
      - available
      - drift
      - held
      - missing
      - movementsTotal
      - onHand
      - productId
      - waiting
    StockWebhook:
      type: object
      description: The request body of a webhook.
      properties:
        data:
          $ref: "#/components/schemas/WineStock"
          description: The event payload.
        timestamp:
          type: string
          format: date-time
          description: When the event occurred.
        type:
          type: string
          description: The event type.
          enum:
          - stock.changed
      required:
      - data
      - timestamp
      - type
    Store:
      type: object
      description: A pick-up location.
      properties:
        address:
          $ref: "#/components/schemas/LocalizedText"
          description: The store address.
        closed:
          type: boolean
          description: Whether the store is closed to new orders.
        hours:
          $ref: "#/components/schemas/LocalizedText"
          description: The opening hours.
        id:
          type: string
          format: uuid
          description: The store ID.
        licence:
          type: string
          description: The store's alcohol licence number.
        name:
          $ref: "#/components/schemas/LocalizedText"
          description: The store name.
        removed:
          type: boolean
          description: "Whether the store was removed, and is retained only for existing\
            \ orders."
      required:
      - address
      - closed
      - hours
      - id
      - licence
      - name
      - removed
    StoreForm:
      type: object
      description: A pick-up location to save.
      properties:
        address:
          $ref: "#/components/schemas/ShortText"
          description: The store address.
        closed:
          type: boolean
          description: Whether the store is closed to new orders.
        hours:
          $ref: "#/components/schemas/ShortText"
          description: The opening hours.
        id:
          type: string
          format: uuid
          description: The store ID; generated by the client for a new store.
        licence:
          type: string
          description: The store's alcohol licence number.
          maxLength: 60
          minLength: 0
        name:
          $ref: "#/components/schemas/ShortText"
          description: The store name.
      required:
      - address
      - closed
      - hours
      - id
      - licence
      - name
    StoryForm:
      type: object
      description: "A sale's story: its promotional text and image."
      properties:
        picture:
          type: string
          description: The image name returned by `POST /api/settings/pictures`.
          maxLength: 80
          minLength: 0
        text:
          $ref: "#/components/schemas/StoryText"
          description: The story text.
    StoryText:
      type: object
      description: "A sale's story text, by language."
      properties:
        en:
          type: string
          description: The English text.
          maxLength: 2000
          minLength: 0
        fr:
          type: string
          description: The French text.
          maxLength: 2000
          minLength: 0
        ko:
          type: string
          description: The Korean text.
          maxLength: 2000
          minLength: 0
    SubscribedProduct:
      type: object
      description: A product with a back-in-stock subscription.
      properties:
        productId:
          type: string
          format: uuid
          description: The product ID.
      required:
      - productId
    SuggestedList:
      type: object
      description: An allocation list suggested from purchase history.
      properties:
        rows:
          type: array
          description: The suggested shares.
          items:
            $ref: "#/components/schemas/SuggestedShare"
        rule:
          type: string
          description: The rule used to distribute the units.
      required:
      - rows
      - rule
    SuggestedShare:
      type: object
      description: A suggested share for one customer.
      properties:
        email:
          type: string
          description: The customer's email address.
        name:
          type: string
          description: The customer's name.
        quantities:
          type: array
          description: "The units of each wine, in sale item order."
          items:
            type: integer
            format: int32
        quantity:
          type: integer
          format: int32
          description: The suggested number of units.
        spent:
          type: integer
          format: int64
          description: "The customer's net spending in the period, in minor units\
            \ of the shop's currency."
      required:
      - email
      - name
      - quantity
      - spent
    Suggestions:
      type: object
      description: Autocomplete suggestions for a search.
      properties:
        terms:
          type: array
          description: "The catalogue's grapes, regions, countries and foods that\
            \ start with the query."
          items:
            $ref: "#/components/schemas/Term"
        wines:
          type: array
          description: The best-matching products.
          items:
            $ref: "#/components/schemas/Product"
      required:
      - terms
      - wines
    Suppression:
      type: object
      description: An entry in the email suppression list.
      properties:
        address:
          type: string
          description: The suppressed email address.
        cause:
          type: string
          description: Why the address was suppressed.
          enum:
          - BOUNCE
          - COMPLAINT
        detail:
          type: string
          description: The details reported by the email provider.
        id:
          type: string
          format: uuid
          description: The suppression ID.
        liftedAt:
          type: string
          format: date-time
          description: When the suppression was lifted; absent while it is active.
        liftedBy:
          type: string
          description: The staff member who lifted it.
        liftedReason:
          type: string
          description: Why it was lifted.
        notificationId:
          type: string
          format: uuid
          description: "The ID of the bounced email, if SES reported it."
        since:
          type: string
          format: date-time
          description: When the suppression began.
      required:
      - address
      - cause
      - detail
      - id
      - since
    SuppressionLift:
      type: object
      description: A request to lift a suppression.
      properties:
        reason:
          type: string
          description: Why the suppression is lifted.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    Term:
      type: object
      description: "A vocabulary term, such as a region or grape variety, in the shop's\
        \ languages."
      properties:
        en:
          type: string
          description: The name in English.
        fr:
          type: string
          description: The name in French.
        ko:
          type: string
          description: The name in Korean.
      required:
      - en
      - ko
    Terms:
      type: object
      description: The translated wine vocabulary.
      properties:
        countries:
          type: array
          description: The countries.
          items:
            $ref: "#/components/schemas/Term"
        critics:
          type: array
          description: The critics and publications.
          items:
            $ref: "#/components/schemas/Term"
        foods:
          type: array
          description: The foods for pairings.
          items:
            $ref: "#/components/schemas/Term"
        grapes:
          type: array
          description: The grape varieties.
          items:
            $ref: "#/components/schemas/Term"
        regions:
          type: array
          description: The wine regions.
          items:
            $ref: "#/components/schemas/Term"
      required:
      - countries
      - critics
      - foods
      - grapes
      - regions
    TestWebhook:
      type: object
      description: The request body of a webhook.
      properties:
        data:
          $ref: "#/components/schemas/AboutTest"
          description: The event payload.
        timestamp:
          type: string
          format: date-time
          description: When the event occurred.
        type:
          type: string
          description: The event type.
          enum:
          - webhook.test
      required:
      - data
      - timestamp
      - type
    Tier:
      type: object
      description: "An access tier: the customers who can enter a release from a given\
        \ time."
      properties:
        grade:
          type: string
          description: The eligible customer grade; absent for all customers or a
            group.
          enum:
          - STANDARD
          - VIP
        groupId:
          type: string
          format: uuid
          description: "The eligible customer group's ID, instead of a grade."
        opensAt:
          type: string
          format: date-time
          description: When the tier opens.
        perCustomer:
          type: integer
          format: int32
          description: "The purchase limit per customer, in units; defaults to the\
            \ release's limit."
          maximum: 999
          minimum: 1
        quantity:
          type: integer
          format: int32
          description: The units on sale until the next tier opens; defaults to all
            remaining units.
          maximum: 1000000
          minimum: 1
      required:
      - opensAt
    TimelineEntry:
      type: object
      description: An event in an order's timeline.
      properties:
        amount:
          type: integer
          format: int64
          description: "The amount from `data`, in minor units of the shop's currency.\
            \ Unlike the order total, it never changes."
        at:
          type: string
          format: date-time
          description: When the event occurred.
        bottles:
          type: integer
          format: int32
          description: "The number of bottles reserved, from `data`."
        code:
          type: string
          description: The event type.
          enum:
          - ORDER_PLACED
          - ORDER_OVERDUE
          - CANCELLATION_REQUESTED
          - SOLD_AT_POS
          - ORDER_CANCELLED
          - ORDER_PARTIALLY_CANCELLED
          - ORDER_IS_REPLACEMENT
          - STOCK_RESERVED
          - BACKORDERED
          - BACKORDER_FILLED
          - STOCK_REJECTED
          - STOCK_RELEASED
          - STOCK_COMMITTED
          - STOCK_LOST
          - COUPON_REDEEMED
          - PROMO_CODE_REJECTED
          - COUPON_RETURNED
          - PAYMENT_REQUESTED
          - PAYMENT_EXTENDED
          - PAYMENT_TIMED_OUT
          - PAYMENT_AUTHORIZED
          - PAYMENT_CAPTURED
          - PAYMENT_REFUNDED
          - PAYMENT_CHARGED_BACK
          - REFUND_FAILED
          - PAY_AT_PICKUP_CHOSEN
          - PAY_BY_TRANSFER_CHOSEN
          - MONEY_RECEIVED
          - MONEY_REPAID
          - MONEY_CORRECTED
          - OFFLINE_PAYMENT_ACCEPTED
          - OFFLINE_PAYMENT_COMPLETED
          - OFFLINE_PAYMENT_REFUNDED
          - ADDRESS_CHANGED
          - ADDRESS_CHANGED_BY_STAFF
          - ADDED_TO_BOX
          - SHIPPED
          - SHIPMENT_CORRECTED
          - SHIPMENT_UNDONE
          - DELIVERED
          - DELIVERY_UNDONE
          - PICKUP_READY
          - PICKUP_EXTENDED
          - PICKUP_WITHDRAWN
          - PICKUP_STORE_RELOCATED
          - COLLECTED
          - WITHDRAWAL_REQUESTED
          - WITHDRAWAL_REJECTED
          - WITHDRAWAL_CANCELLED
        data:
          type: object
          additionalProperties: {}
          description: The values at the time of the event; the keys depend on `code`.
        detail:
          type: string
          description: "What happened and why, in the customer's language."
        outcome:
          type: string
          description: The step's outcome.
          enum:
          - DONE
          - WAITING
          - REJECTED
          - ENDED
        reason:
          type: string
          description: "The cancellation reason, if any."
          enum:
          - STOCK_OUT
          - PROMO_CODE_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_POS
        step:
          type: string
          description: The order processing step that the event belongs to.
        superseded:
          type: boolean
          description: "True for a shipment that staff later corrected or withdrew,\
            \ whose tracking numbers are obsolete; otherwise absent."
      required:
      - at
      - code
      - data
      - detail
      - outcome
      - step
    TimesToPay:
      type: object
      description: The payment window settings.
      properties:
        paymentWindow:
          type: string
          format: duration
          description: "The time allowed to pay for an accepted order, as an ISO 8601\
            \ duration."
        unattendedPaymentWindow:
          type: string
          format: duration
          description: "The time allowed to pay when the customer may be away, as\
            \ an ISO 8601 duration. Applies to backorders, waitlist orders, granted\
            \ allocation requests and orders placed by staff."
      required:
      - paymentWindow
      - unattendedPaymentWindow
    TimesToPayForm:
      type: object
      description: The payment windows to save.
      properties:
        paymentWindow:
          type: string
          format: duration
          description: "The time allowed to pay for an accepted order, as an ISO 8601\
            \ duration."
          x-maximum: PT168H
          x-minimum: PT1M
        unattendedPaymentWindow:
          type: string
          format: duration
          description: "The time allowed to pay when the customer may be away, as\
            \ an ISO 8601 duration. Applies to backorders, waitlist orders, granted\
            \ allocation requests and orders placed by staff."
          x-maximum: PT168H
          x-minimum: PT1M
      required:
      - paymentWindow
      - unattendedPaymentWindow
    Today:
      type: object
      description: Today's sales and fulfilment workload.
      properties:
        day:
          type: string
          format: date
          description: "Today's date, in the shop's time zone."
        inShop:
          $ref: "#/components/schemas/PaidOrders"
          description: The paid orders awaiting fulfilment.
        sales:
          $ref: "#/components/schemas/Sales"
          description: Today's totals.
        yesterday:
          $ref: "#/components/schemas/Sales"
          description: Yesterday's totals.
      required:
      - day
      - inShop
      - sales
      - yesterday
    TokenPair:
      type: object
      description: The tokens issued by a login or refresh.
      properties:
        accessToken:
          type: string
          format: password
          description: The JWT to send in the `Authorization` header.
        expiresIn:
          type: integer
          format: int64
          description: "The access token's lifetime, in seconds."
        refreshToken:
          type: string
          format: password
          description: The single-use token for obtaining the next token pair.
        tokenType:
          type: string
          description: "The token type, always `Bearer`."
      required:
      - accessToken
      - expiresIn
      - refreshToken
      - tokenType
    TransferAssignment:
      type: object
      description: A request to assign a bank transfer to an order.
      properties:
        accept:
          type: string
          description: The effect that the caller acknowledges; required unless the
            effect is `PAYS`.
          enum:
          - PAYS
          - TOO_LITTLE
          - TOO_MUCH
          - ALREADY_PAID
          - TOO_LATE
          - POSSIBLE_DUPLICATE
          - REVERSED
          - TEXTS_DIFFER
          - OWN_UPLOAD
        orderId:
          type: string
          format: uuid
          description: The order ID.
      required:
      - orderId
    TransferConfirmation:
      type: object
      description: The confirmation of one matched bank transfer.
      properties:
        accept:
          type: string
          description: The effect that the caller acknowledges; required unless the
            effect is `PAYS`.
          enum:
          - PAYS
          - TOO_LITTLE
          - TOO_MUCH
          - ALREADY_PAID
          - TOO_LATE
          - POSSIBLE_DUPLICATE
          - REVERSED
          - TEXTS_DIFFER
          - OWN_UPLOAD
        id:
          type: string
          format: uuid
          description: The transfer ID.
        orderId:
          type: string
          format: uuid
          description: "The matched order ID, as shown in the transfer list."
      required:
      - id
      - orderId
    TransferConfirmations:
      type: object
      description: A request to record matched bank transfers as payments.
      properties:
        transfers:
          type: array
          description: The transfers to confirm.
          items:
            $ref: "#/components/schemas/TransferConfirmation"
          maxItems: 100
          minItems: 1
      required:
      - transfers
    TransferDismissals:
      type: object
      description: A request to dismiss bank transfers.
      properties:
        ids:
          type: array
          description: The transfer IDs.
          items:
            type: string
            format: uuid
          maxItems: 100
          minItems: 1
      required:
      - ids
    TransferResult:
      type: object
      description: The result of an action on one bank transfer.
      properties:
        effect:
          type: string
          description: The effect that recording the transfer had or would have.
          enum:
          - PAYS
          - TOO_LITTLE
          - TOO_MUCH
          - ALREADY_PAID
          - TOO_LATE
          - POSSIBLE_DUPLICATE
          - REVERSED
          - TEXTS_DIFFER
          - OWN_UPLOAD
        id:
          type: string
          format: uuid
          description: The transfer ID.
        result:
          type: string
          description: "The outcome: `DONE`, `UNCHANGED` if already applied, or the\
            \ reason the transfer was skipped."
          enum:
          - DONE
          - UNCHANGED
          - CHANGED
          - NOT_ACCEPTED
          - NOT_COUNTED
          - NO_OFFLINE_PAYMENT
          - TOO_MANY_ENTRIES
          - OWN_ORDER
          - OWN_UPLOAD
          - CONFLICT_OF_INTEREST
      required:
      - id
      - result
    TransferResults:
      type: object
      description: The results of a bulk action on bank transfers.
      properties:
        transfers:
          type: array
          description: "One result per transfer, in request order."
          items:
            $ref: "#/components/schemas/TransferResult"
      required:
      - transfers
    TrialOrder:
      type: object
      description: The test order on the launch checklist.
      properties:
        id:
          type: string
          format: uuid
          description: The order ID.
        paymentFailed:
          type: boolean
          description: Whether the last payment attempt failed.
        status:
          type: string
          description: The order status.
          enum:
          - PENDING
          - BACKORDERED
          - NOTPAYED
          - PAYING
          - PREPARING
          - SHIPPING
          - DELIVERED
          - READY
          - COLLECTED
          - STOCK_OUT
          - TIMEOUT
          - CANCELLED
      required:
      - id
      - paymentFailed
      - status
    TriedPlace:
      type: object
      description: A destination to match against draft delivery zones.
      properties:
        country:
          type: string
          description: The ISO 3166-1 alpha-2 country code.
          maxLength: 2
          minLength: 0
        postalCode:
          type: string
          description: The postal code.
          maxLength: 20
          minLength: 0
      required:
      - country
    UnclaimedUnits:
      type: object
      description: A product's unreserved stock.
      properties:
        productId:
          type: string
          format: uuid
          description: The product ID.
        units:
          type: integer
          format: int32
          description: The number of units that could be ordered if the product were
            for sale.
      required:
      - productId
      - units
    Unlink:
      type: object
      description: A request to unlink a login provider.
      properties:
        password:
          type: string
          format: password
          description: The current password.
          maxLength: 128
          minLength: 1
      required:
      - password
    UnpaidLimit:
      type: object
      description: The limits on a customer's unpaid bottles.
      properties:
        raised:
          $ref: "#/components/schemas/RaisedLimit"
          description: "The customer-specific limit, if any."
        shopBottlesMax:
          type: integer
          format: int32
          description: The shop-wide limit in bottles; 0 for no limit.
      required:
      - shopBottlesMax
    UpdateProfile:
      type: object
      description: A profile update. Omitted fields are unchanged.
      properties:
        currentPassword:
          type: string
          format: password
          description: The current password.
          maxLength: 128
          minLength: 1
        locale:
          type: string
          description: The preferred language.
          enum:
          - ko
          - en
          - fr
        name:
          type: string
          description: The new name.
          maxLength: 100
          minLength: 1
        password:
          type: string
          format: password
          description: The new password; requires `currentPassword`.
          maxLength: 128
          minLength: 10
    UploadedPicture:
      type: object
      description: An uploaded image.
      properties:
        name:
          type: string
          description: "The image name, for use in the settings or a sale's story."
      required:
      - name
    UploadedStatement:
      type: object
      description: The result of a bank statement import.
      properties:
        debits:
          type: integer
          format: int32
          description: The number of debits skipped.
        duplicates:
          type: integer
          format: int32
          description: The number of transfers already imported from this or another
            file.
        heldOrders:
          type: integer
          format: int32
          description: The number of orders put on hold because of a reversal.
        matched:
          type: integer
          format: int32
          description: The number of new transfers matched to an order.
        notCounted:
          type: integer
          format: int32
          description: The number of new transfers that cannot be recorded as payments.
        onOtherAccounts:
          type: integer
          format: int32
          description: The number of credits skipped because they went to another
            account and reference no order.
        otherAccounts:
          type: array
          description: The accounts in the file other than the shop's bank transfer
            account.
          items:
            type: string
        otherRows:
          type: integer
          format: int32
          description: "The number of spreadsheet rows skipped because they have no\
            \ date, or were answered with `SKIP`."
        pending:
          type: integer
          format: int32
          description: The number of pending credits skipped.
        secondTexts:
          type: integer
          format: int32
          description: "The number of already imported transfers for which this file\
            \ has a different text, which staff must review."
        tooOld:
          type: integer
          format: int32
          description: The number of credits skipped because they were booked more
            than 90 days ago.
        unmatched:
          type: integer
          format: int32
          description: The number of new transfers without a matching order.
      required:
      - debits
      - duplicates
      - heldOrders
      - matched
      - notCounted
      - onOtherAccounts
      - otherAccounts
      - otherRows
      - pending
      - secondTexts
      - tooOld
      - unmatched
    Vat:
      type: object
      description: The VAT included in all prices. An order has the rate of the day
        of its payment.
      properties:
        changes:
          type: array
          description: "The rates with a start date, earliest first."
          items:
            $ref: "#/components/schemas/VatRateChange"
        percent:
          type: number
          description: "The VAT rate until the first of `changes`, as a percentage\
            \ of the net price; absent if not set."
      required:
      - changes
    VatAmounts:
      type: object
      description: An amount broken down into net and VAT.
      properties:
        gross:
          type: integer
          format: int64
          description: "The amount including VAT, in minor units of the shop's currency."
        net:
          type: integer
          format: int64
          description: "The amount excluding VAT, in minor units of the shop's currency."
        vat:
          type: integer
          format: int64
          description: "The VAT amount, in minor units of the shop's currency."
      required:
      - gross
      - net
      - vat
    VatAtRate:
      type: object
      description: The revenue for one country and VAT rate.
      properties:
        amounts:
          $ref: "#/components/schemas/VatAmounts"
          description: "The net, VAT and gross amounts."
        country:
          type: string
          description: The ISO 3166-1 alpha-2 country code.
        export:
          type: boolean
          description: Whether the orders are VAT-exempt exports.
        vatPercent:
          type: number
          description: The VAT rate as a percentage; absent for orders placed without
            a configured rate.
      required:
      - amounts
      - country
      - export
    VatForm:
      type: object
      description: The VAT settings to save.
      properties:
        changes:
          type: array
          description: The rates with a start date; omit to keep the saved ones.
          items:
            $ref: "#/components/schemas/VatRateChangeForm"
          maxItems: 20
          minItems: 0
          x-nullable: true
        percent:
          type: number
          description: "The VAT rate until the first of `changes`, as a percentage\
            \ of the net price; absent if not set."
          maximum: 100
          minimum: 0
      required:
      - percent
    VatRateChange:
      type: object
      description: A VAT rate with a start date.
      properties:
        from:
          type: string
          format: date
          description: "The first day on which payments have this rate, in the shop's\
            \ time zone."
        percent:
          type: number
          description: "The VAT rate, as a percentage of the net price."
      required:
      - from
      - percent
    VatRateChangeForm:
      type: object
      description: "A VAT rate with a start date, to save."
      properties:
        from:
          type: string
          format: date
          description: "The first day on which payments have this rate, in the shop's\
            \ time zone; in the years 2000 to 2099."
        percent:
          type: number
          description: "The VAT rate, as a percentage of the net price."
          maximum: 100
          minimum: 0
      required:
      - from
      - percent
    VatReport:
      type: object
      description: "The figures for a VAT return and an excise declaration, sorted\
        \ by country code. Amounts count on the transaction date, and volumes on the\
        \ shipping date. Pick-ups and orders without an address count towards the\
        \ shop's country, as does revenue from international orders taxed at the shop's\
        \ rate."
      properties:
        from:
          type: string
          format: date
          description: "The first day of the period, in the shop's time zone."
        rates:
          type: array
          description: The amounts by country and VAT rate.
          items:
            $ref: "#/components/schemas/VatAtRate"
        shipments:
          type: array
          description: The shipped volumes by country.
          items:
            $ref: "#/components/schemas/CountryShipments"
        total:
          $ref: "#/components/schemas/VatAmounts"
          description: "The total across all rates, which matches the payment statement."
        until:
          type: string
          format: date
          description: "The last day of the period, in the shop's time zone."
      required:
      - from
      - rates
      - shipments
      - total
      - until
    Violation:
      type: object
      description: One violation of an audit rule.
      properties:
        detail:
          type: string
          description: "The values that were compared, for operators."
        subject:
          type: string
          format: uuid
          description: "The ID of the affected resource, whose type depends on the\
            \ rule."
      required:
      - detail
      - subject
    WebhookDelivery:
      type: object
      description: The delivery of one event to one webhook endpoint.
      properties:
        attemptedAt:
          type: string
          format: date-time
          description: The time of the last attempt.
        attempts:
          type: integer
          format: int32
          description: The number of attempts since the delivery was created or last
            resent.
        body:
          type: string
          description: "The request body, exactly as signed and sent."
        createdAt:
          type: string
          format: date-time
          description: The creation time.
        httpStatus:
          type: integer
          format: int32
          description: "The HTTP status of the last attempt, if the endpoint responded."
        id:
          type: string
          format: uuid
          description: "The delivery ID, sent in the `webhook-id` header."
        lastResult:
          type: string
          description: The result of the last attempt.
          enum:
          - ACCEPTED
          - REJECTED
          - REDIRECTED
          - GONE
          - BUSY
          - TIMED_OUT
          - UNREACHABLE
          - ADDRESS_NOT_ALLOWED
          - SECRET_UNREADABLE
        status:
          type: string
          description: The delivery status.
          enum:
          - PENDING
          - DELIVERED
          - FAILED
        type:
          type: string
          description: The event type.
      required:
      - attempts
      - body
      - createdAt
      - id
      - status
      - type
    WebhookEndpoint:
      type: object
      description: A webhook endpoint.
      properties:
        active:
          type: boolean
          description: Whether the endpoint is enabled.
        failingSince:
          type: string
          format: date-time
          description: The time of the first of the current consecutive failures.
        id:
          type: string
          format: uuid
          description: The endpoint ID.
        lastResult:
          type: string
          description: The result of the last delivery attempt.
          enum:
          - ACCEPTED
          - REJECTED
          - REDIRECTED
          - GONE
          - BUSY
          - TIMED_OUT
          - UNREACHABLE
          - ADDRESS_NOT_ALLOWED
          - SECRET_UNREADABLE
        name:
          type: string
          description: The display name.
        needsAttention:
          type: boolean
          description: "Whether the endpoint has been failing for two hours, or was\
            \ disabled by a 410 response."
        pausedUntil:
          type: string
          format: date-time
          description: "The end of the current backoff after failed attempts, if any."
        pending:
          type: integer
          format: int64
          description: The number of events awaiting delivery.
        previousSecretUntil:
          type: string
          format: date-time
          description: When the previous signing secret expires; present only during
            a rotation.
        topics:
          type: array
          description: The subscribed topics.
          items:
            type: string
            enum:
            - ORDERS
            - PAYMENTS
            - REFUNDS
            - STOCK
            - SALES
            - CUSTOMERS
            - INVOICES
        url:
          type: string
          description: The URL that receives events.
      required:
      - active
      - id
      - name
      - needsAttention
      - pending
      - topics
      - url
    WebhookForm:
      type: object
      description: A request to create or update a webhook endpoint.
      properties:
        active:
          type: boolean
          description: "Whether the endpoint is enabled; while it is disabled, nothing\
            \ is sent and no new events are queued."
        name:
          type: string
          description: The display name.
          maxLength: 60
          minLength: 1
          pattern: ^\s*\S
        topics:
          type: array
          description: The topics to subscribe to.
          items:
            type: string
            enum:
            - ORDERS
            - PAYMENTS
            - REFUNDS
            - STOCK
            - SALES
            - CUSTOMERS
            - INVOICES
          maxItems: 7
          minItems: 1
        url:
          type: string
          description: The URL that receives events.
          maxLength: 2000
          minLength: 1
          pattern: ^\s*\S
      required:
      - active
      - name
      - topics
      - url
    WebhookSecret:
      type: object
      description: A webhook endpoint's new signing secret.
      properties:
        endedEarlierSecret:
          type: boolean
          description: True if this rotation revoked a still-valid secret older than
            the previous one; otherwise absent.
        id:
          type: string
          format: uuid
          description: The endpoint ID.
        secret:
          type: string
          format: password
          description: "The signing secret, which is returned only once."
      required:
      - id
      - secret
    WineSales:
      type: object
      description: The sales of one wine.
      properties:
        figures:
          $ref: "#/components/schemas/SalesFigures"
          description: The sales totals.
        name:
          type: string
          description: The wine's English name.
        nameFr:
          type: string
          description: The wine's French name.
        nameKo:
          type: string
          description: The wine's Korean name.
        productId:
          type: string
          format: uuid
          description: The product ID.
        sku:
          type: string
          description: The wine's current SKU.
      required:
      - figures
      - name
      - nameKo
      - productId
    WineSku:
      type: object
      description: A product's SKU.
      properties:
        id:
          type: string
          format: uuid
          description: The product ID.
        sku:
          type: string
          description: The merchant's stock keeping unit (SKU).
      required:
      - id
      - sku
    WineStock:
      type: object
      description: A product's stock level.
      properties:
        available:
          type: integer
          format: int32
          description: The number of units that can be ordered from the catalogue
            now.
        onHand:
          type: integer
          format: int32
          description: "The number of unsold units, including those reserved by unpaid\
            \ orders and sales."
        productId:
          type: string
          format: uuid
          description: The product ID.
        sku:
          type: string
          description: The merchant's stock keeping unit (SKU).
      required:
      - available
      - onHand
      - productId
    WineStockChange:
      type: object
      description: The stock change of one product.
      properties:
        change:
          type: integer
          format: int32
          description: The change in the number of units in the shop.
        productId:
          type: string
          format: uuid
          description: The product ID.
        taking:
          $ref: "#/components/schemas/PosSaleSources"
          description: "The sources of the units, for a decrease."
        title:
          type: string
          description: The product title.
      required:
      - change
      - productId
      - title
    Winner:
      type: object
      description: A ballot winner for one wine.
      properties:
        customerId:
          type: string
          format: uuid
          description: The customer ID.
        orderId:
          type: string
          format: uuid
          description: The order ID.
        orderStatus:
          type: string
          description: The current order status.
        place:
          type: integer
          format: int32
          description: The position in the draw for this wine.
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units originally ordered.
      required:
      - customerId
      - orderId
      - orderStatus
      - place
      - productId
      - quantity
    Withdrawal:
      type: object
      description: "A return. If only some units are received or refunded, they keep\
        \ this ID and the remainder becomes a separate return."
      properties:
        deduction:
          type: integer
          format: int64
          description: "The amount withheld from the refund, in minor units of the\
            \ shop's currency."
        id:
          type: string
          format: uuid
          description: The return ID.
        name:
          type: string
          description: The wine's name.
        orderId:
          type: string
          format: uuid
          description: The order ID.
        productId:
          type: string
          format: uuid
          description: The product ID.
        quantity:
          type: integer
          format: int32
          description: The number of units in the return.
        reason:
          type: string
          description: "The return reason, as given by the customer or corrected by\
            \ staff."
          enum:
          - CHANGED_MIND
          - DAMAGED
          - FAULTY
          - WRONG_WINE
        refundedInAdvance:
          type: boolean
          description: Whether the units were refunded and have not yet been received.
        requestedAt:
          type: string
          format: date-time
          description: When the return was requested.
        settledAt:
          type: string
          format: date-time
          description: When the return was refunded or closed.
        status:
          type: string
          description: The return status. `ENDED` means closed without a refund.
          enum:
          - REQUESTED
          - REFUNDED
          - ENDED
      required:
      - deduction
      - id
      - name
      - orderId
      - productId
      - quantity
      - reason
      - refundedInAdvance
      - requestedAt
      - status
    WithdrawalReceipt:
      type: object
      description: A request to receive returned items.
      properties:
        deduction:
          type: integer
          format: int64
          description: "The amount to withhold from the refund, in minor units of\
            \ the shop's currency."
          minimum: 0
        message:
          type: string
          description: "A message for the customer, shown on the order page and in\
            \ the refund email."
          maxLength: 500
          minLength: 0
        quantity:
          type: integer
          format: int32
          description: The units received; defaults to all. Any remainder becomes
            a separate return.
          maximum: 999
          minimum: 1
        reason:
          type: string
          description: "The corrected return reason, which replaces the customer's."
          enum:
          - CHANGED_MIND
          - DAMAGED
          - FAULTY
          - WRONG_WINE
        restock:
          type: boolean
          description: Whether to return the items to stock.
      required:
      - restock
    WithdrawalRejection:
      type: object
      description: A request to decline a return.
      properties:
        message:
          type: string
          description: The explanation sent to the customer.
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - message
    Withdrawals:
      type: object
      description: An order's returns and return deadline.
      properties:
        until:
          type: string
          format: date-time
          description: The end of the withdrawal period; absent until delivery or
            pick-up is recorded.
        withdrawals:
          type: array
          description: The order's returns.
          items:
            $ref: "#/components/schemas/Withdrawal"
      required:
      - withdrawals
    ZoneDraft:
      type: object
      description: The area covered by a draft delivery zone.
      properties:
        countries:
          type: array
          description: The ISO 3166-1 alpha-2 codes of the destination countries;
            empty for all countries.
          items:
            type: string
          maxItems: 250
          minItems: 0
        postalCodes:
          type: array
          description: The postal code prefixes (`63`) or ranges (`63000..63644`)
            within one country.
          items:
            type: string
            maxLength: 200
            minLength: 0
          maxItems: 200
          minItems: 0
      required:
      - countries
      - postalCodes
    ZoneDrafts:
      type: object
      description: A request to preview delivery zones.
      properties:
        place:
          $ref: "#/components/schemas/TriedPlace"
          description: An optional destination to match against the zones.
        zones:
          type: array
          description: The zones to validate.
          items:
            $ref: "#/components/schemas/ZoneDraft"
          maxItems: 30
          minItems: 0
      required:
      - zones
    ZoneForm:
      type: object
      description: A delivery zone to save.
      properties:
        countries:
          type: array
          description: The ISO 3166-1 alpha-2 codes of the destination countries;
            empty for all countries.
          items:
            type: string
          maxItems: 250
          minItems: 0
        freeFrom:
          type: integer
          format: int64
          description: "The free delivery threshold, in minor units of the shop's\
            \ currency; absent if there is none."
          maximum: 1000000000
          minimum: 0
        name:
          type: string
          description: The zone name.
          maxLength: 40
          minLength: 1
          pattern: ^\s*\S
        postalCodes:
          type: array
          description: The postal code prefixes (`63`) or ranges (`63000..63644`)
            within one country.
          items:
            type: string
            maxLength: 24
            minLength: 0
          maxItems: 200
          minItems: 0
        prices:
          type: array
          description: "The delivery rates, by ascending parcel size."
          items:
            $ref: "#/components/schemas/ZonePriceForm"
          maxItems: 12
          minItems: 1
        vat:
          $ref: "#/components/schemas/ZoneVatForm"
          description: The zone's VAT treatment; omit for the shop's rate.
      required:
      - countries
      - name
      - postalCodes
      - prices
    ZonePreview:
      type: object
      description: The validation result for one delivery zone.
      properties:
        conflictsWith:
          type: integer
          format: int32
          description: "The zero-based index of an overlapping zone, if neither zone\
            \ is narrower than the other."
        inVatArea:
          type: array
          description: "The ISO 3166-1 alpha-2 codes of the countries in which the\
            \ zone has destinations inside the shop's VAT area, which are never exports."
          items:
            type: string
        postalCodes:
          type: array
          description: The parsed postal code patterns.
          items:
            $ref: "#/components/schemas/PostalCodeReading"
      required:
      - inVatArea
      - postalCodes
    ZonePriceForm:
      type: object
      description: The delivery rate for one parcel size.
      properties:
        cost:
          type: integer
          format: int64
          description: "The delivery cost, in minor units of the shop's currency."
          maximum: 1000000000
          minimum: 0
        upTo:
          type: integer
          format: int32
          description: The maximum number of bottles; omit in the last rate for no
            limit.
          maximum: 10000
          minimum: 1
      required:
      - cost
    ZoneVat:
      type: object
      description: The VAT included in prices for a delivery zone.
      properties:
        changes:
          type: array
          description: "The rates with a start date, earliest first; empty except\
            \ for `OWN_RATE`."
          items:
            $ref: "#/components/schemas/VatRateChange"
        kind:
          type: string
          description: "Whether the zone uses the shop's rate, has its own rate or\
            \ counts as an export."
          enum:
          - SHOP_RATE
          - OWN_RATE
          - EXPORT
        percent:
          type: number
          description: "The VAT rate until the first of `changes`, as a percentage\
            \ of the net price; present only for `OWN_RATE`."
      required:
      - changes
      - kind
    ZoneVatForm:
      type: object
      description: A delivery zone's VAT treatment.
      properties:
        changes:
          type: array
          description: "The rates with a start date, for `OWN_RATE`; omit for none."
          items:
            $ref: "#/components/schemas/VatRateChangeForm"
          maxItems: 20
          minItems: 0
          x-nullable: true
        kind:
          type: string
          description: "Whether the zone uses the shop's rate, has its own rate, or\
            \ is a VAT-exempt export."
          enum:
          - SHOP_RATE
          - OWN_RATE
          - EXPORT
        percent:
          type: number
          description: "The VAT rate as a percentage, for `OWN_RATE`; it applies until\
            \ the first of `changes`."
          maximum: 100
          minimum: 0
      required:
      - kind
    ZonesPreview:
      type: object
      description: The result of a delivery zone preview.
      properties:
        place:
          $ref: "#/components/schemas/PlacePreview"
          description: "The result for the test destination, if one was given."
        zones:
          type: array
          description: "The result for each zone, in request order."
          items:
            $ref: "#/components/schemas/ZonePreview"
      required:
      - zones
  securitySchemes:
    token:
      scheme: bearer
      type: http
webhooks:
  customer:
    post:
      operationId: receiveCustomerWebhook
      parameters:
      - description: "The event ID, which is the same on every retry."
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: "The Unix time of this attempt, in seconds."
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: "The signatures, as specified by Standard Webhooks."
        in: header
        name: webhook-signature
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CustomerWebhook"
        required: true
      responses:
        "204":
          description: Any 2xx status acknowledges the event.
        "410":
          description: Disables the endpoint.
      security: []
      summary: Customer deleted
      tags:
      - WebhookReceiver
  invoice:
    post:
      operationId: receiveInvoiceWebhook
      parameters:
      - description: "The event ID, which is the same on every retry."
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: "The Unix time of this attempt, in seconds."
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: "The signatures, as specified by Standard Webhooks."
        in: header
        name: webhook-signature
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/InvoiceWebhook"
        required: true
      responses:
        "204":
          description: Any 2xx status acknowledges the event.
        "410":
          description: Disables the endpoint.
      security: []
      summary: Invoice or credit note issued
      tags:
      - WebhookReceiver
  order:
    post:
      operationId: receiveOrderWebhook
      parameters:
      - description: "The event ID, which is the same on every retry."
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: "The Unix time of this attempt, in seconds."
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: "The signatures, as specified by Standard Webhooks."
        in: header
        name: webhook-signature
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderWebhook"
        required: true
      responses:
        "204":
          description: Any 2xx status acknowledges the event.
        "410":
          description: Disables the endpoint.
      security: []
      summary: Order updated
      tags:
      - WebhookReceiver
  payment:
    post:
      operationId: receivePaymentWebhook
      parameters:
      - description: "The event ID, which is the same on every retry."
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: "The Unix time of this attempt, in seconds."
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: "The signatures, as specified by Standard Webhooks."
        in: header
        name: webhook-signature
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentWebhook"
        required: true
      responses:
        "204":
          description: Any 2xx status acknowledges the event.
        "410":
          description: Disables the endpoint.
      security: []
      summary: Payment updated
      tags:
      - WebhookReceiver
  refund:
    post:
      operationId: receiveRefundWebhook
      parameters:
      - description: "The event ID, which is the same on every retry."
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: "The Unix time of this attempt, in seconds."
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: "The signatures, as specified by Standard Webhooks."
        in: header
        name: webhook-signature
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RefundWebhook"
        required: true
      responses:
        "204":
          description: Any 2xx status acknowledges the event.
        "410":
          description: Disables the endpoint.
      security: []
      summary: Refund succeeded or failed
      tags:
      - WebhookReceiver
  sale:
    post:
      operationId: receiveSaleWebhook
      parameters:
      - description: "The event ID, which is the same on every retry."
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: "The Unix time of this attempt, in seconds."
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: "The signatures, as specified by Standard Webhooks."
        in: header
        name: webhook-signature
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SaleWebhook"
        required: true
      responses:
        "204":
          description: Any 2xx status acknowledges the event.
        "410":
          description: Disables the endpoint.
      security: []
      summary: Release or allocation updated
      tags:
      - WebhookReceiver
  stock:
    post:
      operationId: receiveStockWebhook
      parameters:
      - description: "The event ID, which is the same on every retry."
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: "The Unix time of this attempt, in seconds."
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: "The signatures, as specified by Standard Webhooks."
        in: header
        name: webhook-signature
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/StockWebhook"
        required: true
      responses:
        "204":
          description: Any 2xx status acknowledges the event.
        "410":
          description: Disables the endpoint.
      security: []
      summary: Stock updated
      tags:
      - WebhookReceiver
  test:
    post:
      operationId: receiveTestWebhook
      parameters:
      - description: "The event ID, which is the same on every retry."
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: "The Unix time of this attempt, in seconds."
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: "The signatures, as specified by Standard Webhooks."
        in: header
        name: webhook-signature
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TestWebhook"
        required: true
      responses:
        "204":
          description: Any 2xx status acknowledges the event.
        "410":
          description: Disables the endpoint.
      security: []
      summary: Test event
      tags:
      - WebhookReceiver
x-tagGroups:
- name: Products
  tags:
  - Product
  - PriceChange
  - Term
  - Photo
  - OwnTerm
  - RestockSubscription
  - Unsubscribe
  - SkuLookup
- name: Orders
  tags:
  - Order
  - Timeline
  - Address
  - ChangedOrder
  - StaffAction
- name: Payments
  tags:
  - Payment
  - OrderPaymentMethods
  - OfflinePayment
  - PaymentExtension
  - MoneyEntry
  - BankStatement
  - BankTransfer
  - Reinstatement
  - PaymentNotification
- name: Fulfilment
  tags:
  - Fulfilment
  - ShipmentImport
- name: "Cancellations, returns and refunds"
  tags:
  - Cancellation
  - Quote
  - Refund
  - Withdrawal
  - Replacement
  - OpenRefund
  - Dispute
- name: Flash sale entries
  tags:
  - Entry
  - AllocationRequest
  - ReleaseReminder
- name: Flash sale management
  tags:
  - Sale
  - Story
  - ReleaseReport
  - SaleCancellation
  - Review
  - RelatedEntry
- name: Allocations
  tags:
  - Allocation
  - List
- name: Coupons
  tags:
  - Campaign
  - CampaignReport
  - Claim
  - OwnCoupon
  - CouponReturn
  - DiscountCode
- name: Authentication
  tags:
  - Auth
  - Session
  - Provider
  - Passkey
  - ResetPassword
  - ClaimAccount
  - Key
- name: Accounts
  tags:
  - User
  - TwoFactor
  - Identification
  - Marketing
- name: Inventory
  tags:
  - Stock
  - StockUpdate
  - Shortage
  - Replenishment
  - Delivery
- name: Product imports
  tags:
  - Import
  - ImportDraft
  - ImportPhoto
  - ProductFile
- name: Customers
  tags:
  - Customer
  - CustomerDirectory
  - CustomerOrder
  - CustomerClaims
  - CustomerRecord
  - CustomerGroup
  - GroupInvitation
  - CustomerImport
  - Directory
- name: Email
  tags:
  - Announcement
  - Notification
  - NewOrderRecipient
  - Suppression
  - SesNotification
- name: Reports
  tags:
  - Today
  - SalesReport
  - VatReport
  - Statement
  - PaymentDifference
  - DuplicatePayment
- name: Invoices
  tags:
  - Invoice
  - OrderInvoice
- name: Shop settings
  tags:
  - Shop
  - Settings
  - ShopPicture
  - Opening
  - Holiday
  - Staff
- name: API keys and webhooks
  tags:
  - ApiKey
  - WebhookEndpoint
  - WebhookReceiver
- name: Operations
  tags:
  - Saga
  - OrderDiagnostics
  - DeadLetters
  - ShopAudit
  - Finding
  - Databases
