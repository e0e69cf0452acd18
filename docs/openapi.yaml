# Generated from the controllers: mvn test -pl deploy/all-in-one -am -Dtest=OpenApiTest -Dwinemall.openapi.write=true
openapi: 3.1.0
info:
  description: "`docs/http-api.md` has the conventions and the main flows. Each operation\
    \ names the roles of which its caller needs one. Every member has the role `CUSTOMER`,\
    \ and no API key has it. Besides the problem codes that it names, each operation\
    \ can answer 400 `INVALID_REQUEST`; 401 `UNAUTHENTICATED`; 403 `FORBIDDEN`; 405\
    \ `METHOD_NOT_ALLOWED`; 406 `NOT_ACCEPTABLE`; 408 `REQUEST_TIMEOUT`; 413 `PAYLOAD_TOO_LARGE`;\
    \ 415 `UNSUPPORTED_MEDIA_TYPE`; 429 `TOO_MANY_REQUESTS`; 500 `INTERNAL_ERROR`;\
    \ 503 `SERVICE_UNAVAILABLE`."
  license:
    identifier: Apache-2.0
    name: Apache-2.0
  title: WineMall
  version: 1.2.0-SNAPSHOT
servers:
- description: Generated server url
  url: http://localhost:8080
security:
- token: []
paths:
  /.well-known/jwks.json:
    get:
      description: |-
        The answer is a JWK set. Access tokens are signed with ES256.

        **Roles:** none; the call needs no token.
      operationId: keyPublished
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
      summary: Get the public keys of access tokens
      tags:
      - Key
  /api/addresses:
    get:
      description: |-
        These are the last 10 different addresses.

        **Roles:** `CUSTOMER`.
      operationId: addressEarlier
      responses:
        "200":
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/EarlierAddress"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the addresses of the customer's earlier orders
      tags:
      - Address
      x-roles:
      - CUSTOMER
  /api/addresses/quotes:
    post:
      description: |-
        Give either the `bottles` and `subtotal` of a cart, in which a case counts as its bottles, or the `orderId` of an own unpaid order, which needs a token. The answer is `FULFILMENT_NOT_POSSIBLE` if the shop does not deliver.

        **Roles:** none; the call needs no token.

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
      summary: Get the cost of delivery to a place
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
        Countries are given as ISO codes. An address in a country that is not among `countries`, or with a postal code that has no zone, gets `COUNTRY_NOT_SERVED` wherever it is given. Only members can search for addresses, so a visitor gets no `searchIn`.

        **Roles:** none; the call needs no token.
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
      security:
      - {}
      - token: []
      summary: Get the countries that the shop sends to
      tags:
      - Address
  /api/addresses/searches:
    post:
      description: |-
        The answer has at most 10 addresses in the country that `GET /api/addresses/rules` names as `searchIn`. It is 404 if the shop has no such country.

        **Roles:** `CUSTOMER`.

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
      summary: Search for a postal address
      tags:
      - Address
      x-problem-codes:
      - 404 NOT_FOUND
      - 422 ADDRESS_SEARCH_TOO_VAGUE
      - 503 ADDRESS_SEARCH_UNAVAILABLE
      x-roles:
      - CUSTOMER
  /api/addresses/{id}:
    delete:
      description: |-
        The orders keep the address.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: addressForget
      parameters:
      - in: path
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
      summary: Stop listing an earlier address
      tags:
      - Address
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/advertising/unsubscribe:
    get:
      description: |-
        The call changes nothing, and answers 303 to a page that asks for confirmation.

        **Roles:** none; the call needs no token.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: advertisingAskToEndAdvertising
      parameters:
      - in: query
        name: token
        required: false
        schema:
          type: string
      responses:
        "303":
          description: See Other
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Go to the page that offers to end advertising
      tags:
      - Advertising
      x-problem-codes:
      - 400 INVALID_LINK
    post:
      description: |-
        This is the one-click unsubscribe of RFC 8058. Its body is ignored, pages of any origin may send it, and it can be repeated. The link does not expire, but gets `INVALID_LINK` after the account was deleted.

        **Roles:** none; the call needs no token.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: advertisingEndAdvertising
      parameters:
      - in: query
        name: token
        required: false
        schema:
          type: string
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: End advertising by the link in a mail
      tags:
      - Advertising
      x-problem-codes:
      - 400 INVALID_LINK
  /api/allocations:
    get:
      description: |-
        `GET /api/events` does not list allocations. `docs/architecture.md` explains their statuses.

        **Roles:** `ADMIN`.
      operationId: allocationList
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfAllocationView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List all allocations
      tags:
      - Allocation
      x-roles:
      - ADMIN
  /api/allocations/me:
    get:
      description: |-
        The newest allocation comes first, and its `status` is `OPEN`, `GRANTING` or `CLOSED`. `items` has the wines that were offered to the customer so far. The customer orders a share with `POST /api/events/{id}/entries`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: allocationMine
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
      summary: List the customer's shares of allocations
      tags:
      - Allocation
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      x-roles:
      - CUSTOMER
  /api/allocations/{id}:
    get:
      description: |-
        `items` has each wine, and the allocation is `OPEN` if one of its wines is. `docs/architecture.md` explains the statuses.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: allocationOne
      parameters:
      - in: path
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
      summary: Get an allocation
      tags:
      - Allocation
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/allocations/{id}/leftover:
    put:
      description: |-
        The units go on sale, to staff, or to the item of the target release that sells the same wine. The answer is `WRONG_STATUS` once they have been passed on. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: allocationChoose
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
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
      summary: Choose where the rest of an allocation goes
      tags:
      - Allocation
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/allocations/{id}/story:
    get:
      description: |-
        The answer has the merchant's `text` and `picture`, if there are any.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: storyOfAllocation
      parameters:
      - in: path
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
                $ref: "#/components/schemas/EventStory"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the story of an allocation
      tags:
      - Story
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/announcements:
    get:
      description: |-
        The newest announcement comes first.

        **Roles:** `ADMIN`.
      operationId: announcementList
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfAnnouncementView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the announcements
      tags:
      - Announcement
      x-roles:
      - ADMIN
    post:
      description: |-
        A draft needs either `eventId` or up to 6 `productIds`. The subject has up to 100 characters and the message up to 2,000, each in at least one language. Without `groupId` it is for all customers. It goes only to those who consent to advertising when their mail is sent.

        Here and in the other calls about announcements, `NOTHING_TO_ANNOUNCE` means that the sale is unknown, over or sold out, or that none of the wines can be ordered from the shelf. The answer is 503 if the service of the sale or the wines is down.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `NOTHING_TO_ANNOUNCE`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: announcementCreate
      parameters:
      - description: A repeated request with the same key has no second effect.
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
      summary: Write the draft of an announcement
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
      - in: path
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
      summary: Delete the draft of an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ANNOUNCEMENT_NOT_DRAFT
      x-roles:
      - ADMIN
    get:
      description: |-
        The answer has the fields of the draft, its `status`, and the numbers of its mails that are `sent` and `waiting`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: announcementOne
      parameters:
      - in: path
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
      summary: Get an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        The body is that of `POST /api/announcements`. Only a draft can be replaced.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ANNOUNCEMENT_NOT_DRAFT`, `NOTHING_TO_ANNOUNCE`.
      operationId: announcementReplace
      parameters:
      - in: path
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
      summary: Replace the draft of an announcement
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ANNOUNCEMENT_NOT_DRAFT
      - 409 NOTHING_TO_ANNOUNCE
      x-roles:
      - ADMIN
  /api/announcements/{id}/estimate:
    get:
      description: |-
        `lastAt` is the estimated time of the last mail, and takes waiting mails and earlier announcements into account. `late` is true if it is after `opensAt`, the first opening of the release.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOTHING_TO_ANNOUNCE`.
      operationId: announcementEstimate
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: sendAt
        required: false
        schema:
          type: string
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
      summary: "Find out who would get an announcement, and how long that would take"
      tags:
      - Announcement
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 NOTHING_TO_ANNOUNCE
      x-roles:
      - ADMIN
  /api/announcements/{id}/mail:
    get:
      description: |-
        `language` is `KO`, `EN` or any further language of the shop.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOTHING_TO_ANNOUNCE`.
      operationId: announcementMail
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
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
      summary: Get the mail of an announcement as an HTML document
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
        `language` is `KO`, `EN` or any further language of the shop.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOTHING_TO_ANNOUNCE`.
      operationId: announcementPreview
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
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
                $ref: "#/components/schemas/MailPreview"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the mail of an announcement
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
        A scheduled announcement becomes a draft again, and one that is being sent stops.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: announcementStop
      parameters:
      - in: path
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
        The announcement is sent at `sendAt`, or now if that time is absent or has passed. A time after the end of the sale gets 400. Once the sending has begun, the call changes nothing. An announcement that was stopped gets `ANNOUNCEMENT_NOT_DRAFT`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ANNOUNCEMENT_NOT_DRAFT`, `NOTHING_TO_ANNOUNCE`, `SELLER_INCOMPLETE`.
      operationId: announcementSend
      parameters:
      - in: path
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
      summary: Send an announcement now or later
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
        The mail goes only to `address`, in the given language.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOTHING_TO_ANNOUNCE`.
      operationId: announcementTest
      parameters:
      - in: path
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
      summary: Send an announcement to one address as a test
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
        The audit checks everything. With `onlyChanges=true` it checks what has changed since the last run and what the open findings name, like a scheduled audit. `ruleId` identifies a rule. `title` has its sentence, which may be reworded, and `name` is the English one.

        **Roles:** `ADMIN`.
      operationId: shopAuditAudit
      parameters:
      - in: query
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
      summary: Run the audit of the whole shop
      tags:
      - ShopAudit
      x-roles:
      - ADMIN
  /api/audit/findings:
    get:
      description: |-
        The newest finding comes first, and `status` is `OPEN` by default. `subject` is the id of what the violation is about, and `subjectKind` says what that is, such as `ORDER`, `WINE` or `SALE`.

        `holdsOrder` is true while a finding about an order's bottles or money is open. A paid order then has the `hold` `IN_DOUBT` unless it already has another hold. Packing, shipping and handing over then get `ORDER_ON_HOLD`, refunds get `NOT_REFUNDABLE`, and the refund of a cancellation is `HELD`.

        **Roles:** `ADMIN`.
      operationId: findingList
      parameters:
      - in: query
        name: status
        required: false
        schema:
          type: string
          default: OPEN
          enum:
          - OPEN
          - ACKNOWLEDGED
          - RESOLVED
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfFinding"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the findings of the audit
      tags:
      - Finding
      x-roles:
      - ADMIN
  /api/audit/findings/{id}/acknowledgement:
    post:
      description: |-
        The next audit becomes due at once. From that audit on, the finding no longer counts as a violation of its rule, and no longer keeps its order on hold.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `FINDING_NOT_FOUND`; 409 `FINDING_NOT_OPEN`.
      operationId: findingAcknowledge
      parameters:
      - in: path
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
      summary: Accept a finding as it is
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
        The answer says what each possible repair would do now. `unavailable` names the services that did not answer. A resolved finding gets `FINDING_NOT_OPEN`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `FINDING_NOT_FOUND`; 409 `FINDING_NOT_OPEN`, `REPAIR_OUTDATED`.
      operationId: findingPreview
      parameters:
      - in: path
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
      summary: See how a finding can be repaired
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
        The finding is resolved by the next audit that no longer finds it. The answer is `REPAIR_OUTDATED` if the repair would now do something other than its preview showed. After a 503, a part of the repair may have been done, and a new preview shows what remains.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `FINDING_NOT_FOUND`; 409 `FINDING_NOT_OPEN`, `REPAIR_OUTDATED`.
      operationId: findingRepair
      parameters:
      - in: path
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
      summary: Run a repair that the preview has shown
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
        `percentDone` is present while an audit is requested or runs in the background.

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
      summary: Get the result of the last audit
      tags:
      - ShopAudit
      x-roles:
      - ADMIN
  /api/audit/runs:
    post:
      description: |-
        This is the audit of `GET /api/audit`, but it may take longer than the 55 s that the gateway waits. Requests that arrive during a run share the next run. The answer is that of `GET /api/audit/latest`. The call needs the setting `winemall.auditor.secret`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `NO_AUDITOR_SECRET`.
      operationId: shopAuditStart
      parameters:
      - in: query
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
      summary: Start an audit in the background
      tags:
      - ShopAudit
      x-problem-codes:
      - 409 NO_AUDITOR_SECRET
      x-roles:
      - ADMIN
  /api/auth/account-claims:
    post:
      description: |-
        Send either `email` or `customerId`. The answer is 202 in any case. An unclaimed account is mailed the link `/claim?token=`, which is valid for seven days. An account gets at most five such links in a day.

        **Roles:** none; the call needs no token.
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
      summary: Ask for the link that claims an imported account
      tags:
      - ClaimAccount
    put:
      description: |-
        The address is then confirmed, and the age still has to be checked. Without `advertising`, an imported consent stays. The answer is `EMAIL_TAKEN` if another account has confirmed the same mailbox.

        **Roles:** none; the call needs no token.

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
      summary: Claim an imported account with the token of its link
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
        The call changes nothing, so the link stays valid.

        **Roles:** none; the call needs no token.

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
      summary: Get the account that a link claims
      tags:
      - ClaimAccount
      x-problem-codes:
      - 400 INVALID_LINK
  /api/auth/login:
    post:
      description: |-
        An access token is valid for 15 minutes, and a refresh token for 30 days. If the password is right and the account has a second factor, a missing `code` gets `CODE_REQUIRED`, and a wrong one `WRONG_SECOND_FACTOR`. After 5 wrong passwords in a row, the client gets `LOGIN_LOCKED` with `Retry-After`, and has to wait 30 seconds the first time.

        **Roles:** none; the call needs no token.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `CODE_REQUIRED`, `WRONG_SECOND_FACTOR`; 403 `ACCOUNT_BLOCKED`; 429 `LOGIN_LOCKED`.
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
      summary: "Log in with a password, and get tokens"
      tags:
      - Auth
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 CODE_REQUIRED
      - 401 WRONG_SECOND_FACTOR
      - 403 ACCOUNT_BLOCKED
      - 429 LOGIN_LOCKED
  /api/auth/logout:
    post:
      description: |-
        The access tokens of this login end with it.

        **Roles:** none; the call needs no token.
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
      summary: End the login of a refresh token
      tags:
      - Auth
  /api/auth/password-resets:
    post:
      description: |-
        The answer is 202 for any address. A member is mailed the link `/reset?token=`, and an unclaimed account the link `/claim?token=`.

        **Roles:** none; the call needs no token.
      operationId: resetPasswordRequest
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Forgotten"
        required: true
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Ask for a link that resets a password
      tags:
      - ResetPassword
    put:
      description: |-
        All logins of the member end.

        **Roles:** none; the call needs no token.

        **Problem codes:** 400 `INVALID_LINK`, `PASSWORD_TOO_COMMON`.
      operationId: resetPasswordReset
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Reset"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Set a new password with the token of such a link
      tags:
      - ResetPassword
      x-problem-codes:
      - 400 INVALID_LINK
      - 400 PASSWORD_TOO_COMMON
  /api/auth/refresh:
    post:
      description: |-
        The answer has a new refresh token. A token that was used before gets `REFRESH_REUSED`, which ends the login, and an unknown or expired one gets `BAD_CREDENTIALS`. A login is renewed for at most 90 days, and that of staff for 12 hours.

        **Roles:** none; the call needs no token.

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
      summary: Exchange a refresh token for new tokens
      tags:
      - Auth
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 REFRESH_REUSED
  /api/bank-statements:
    post:
      description: |-
        The body is a statement in camt.053, a ZIP archive of such statements, or a spreadsheet with the fields `date`, `amount` and `remittance`, and the optional `time`, `debit`, `currency`, `payer`, `moreRemittance`, `type` and `account`. It may have 5,000 credits.

        The call records no money. It stores the new credits and reversals, which `GET /api/bank-transfers` then lists, and answers with the numbers of the rows. A transfer that an earlier file had counts as `known`, even if that file had another format. Debits, pending credits and credits that are older than 90 days are not stored. Neither are the credits of another account that name no order.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 409 `NO_BANK_ACCOUNT`.
      operationId: bankStatementUpload
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
                $ref: "#/components/schemas/UploadedStatement"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: "Upload a bank statement, and match its credits to orders"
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
        The call changes nothing, and answers how the file would be read. A statement in camt.053 has no columns to choose.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: bankStatementColumns
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Show the columns of a bank's spreadsheet
      tags:
      - BankStatement
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-transfers:
    get:
      description: |-
        `state` is `MATCHED`, `UNMATCHED` or `NOT_COUNTED`, `OPEN` for these three, or `DECIDED` for those that are `RECORDED` or `DISMISSED`. A transfer is kept for about three months.

        A matched transfer has the `effect` that recording it would have after the earlier ones of its order. It is `sure` if it names its order and is exactly what that order lacks. A match by `NAME_AND_AMOUNT` is only a proposal. A transfer with an `obstacle` can only be dismissed.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: bankTransferList
      parameters:
      - in: query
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
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfBankTransferView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the transfers of the uploaded bank statements
      tags:
      - BankTransfer
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/bank-transfers/confirmations:
    post:
      description: |-
        Each transfer becomes an entry of money of its order, as with `POST /api/orders/{id}/money-entries`. The answer does not wait until the orders are paid. An `effect` other than `PAYS` has to be repeated as `accept`.

        `result` is `DONE`, `UNCHANGED` for a transfer that was recorded before, or the reason why it was left out. `CHANGED` means that it was dismissed, or is not matched to `orderId`. `OWN_UPLOAD` means that the order belongs to the only member of staff who has uploaded the transfer.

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
      summary: Record matched transfers as money
      tags:
      - BankTransfer
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-transfers/dismissals:
    post:
      description: |-
        A dismissed transfer stays known, so a later file does not bring it back. `result` is `DONE`, `UNCHANGED`, or `CHANGED` for a transfer that is recorded. It is `OWN_ORDER` or `CONFLICT_OF_INTEREST` if the transfer is matched to the caller's own order, or to one of a sale that the caller has entered.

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
      summary: Dismiss transfers that are not to be recorded
      tags:
      - BankTransfer
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-transfers/{id}/assignment:
    post:
      description: |-
        The transfer may be unmatched, or matched to another order. If it does not simply pay the order, the answer is `EFFECT_NOT_ACCEPTED` with the `effect`, and the call has to be repeated with that effect as `accept`. The money for an order that was reinstated goes to the new one. To undo the call, withdraw the order's entry of money.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`, `OWN_UPLOAD`; 404 `ORDER_NOT_FOUND`, `TRANSFER_NOT_FOUND`; 409 `EFFECT_NOT_ACCEPTED`, `NO_DIRECT_PAYMENT`, `TOO_MANY_ENTRIES`, `TRANSFER_DECIDED`, `TRANSFER_NOT_COUNTED`.
      operationId: bankTransferAssign
      parameters:
      - in: path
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
      summary: Record a transfer for an order that staff have chosen
      tags:
      - BankTransfer
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 403 OWN_UPLOAD
      - 404 ORDER_NOT_FOUND
      - 404 TRANSFER_NOT_FOUND
      - 409 EFFECT_NOT_ACCEPTED
      - 409 NO_DIRECT_PAYMENT
      - 409 TOO_MANY_ENTRIES
      - 409 TRANSFER_DECIDED
      - 409 TRANSFER_NOT_COUNTED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/bank-transfers/{id}/dismissal:
    delete:
      description: |-
        The call has no effect on a transfer that is open.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `TRANSFER_NOT_FOUND`; 409 `TRANSFER_DECIDED`.
      operationId: bankTransferReopen
      parameters:
      - in: path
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
      summary: Open a dismissed transfer again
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
        The pages propose it for the next order.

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
      summary: Get the billing address that the caller's orders had last
      tags:
      - OrderInvoice
      x-roles:
      - CUSTOMER
  /api/carriers:
    get:
      description: |-
        The parcels of these carriers get a `trackingUrl`.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: fulfilmentCarriers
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
      summary: List the carriers whose parcels can be tracked
      tags:
      - Fulfilment
      x-roles:
      - CELLAR
      - ADMIN
  /api/checkout:
    get:
      description: |-
        A checkout shows these before an order or even an account exists. `stores` are those that take orders. `ways` are the payment methods for an order outside a sale, with the time to pay in each. A visitor gets those that the shop offers to all customers, and a member also those of the member's groups.

        **Roles:** none; the call needs no token.
      operationId: orderWaysCheckoutOptions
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
      summary: Get the stores and the payment methods for a new order
      tags:
      - OrderWays
  /api/closure:
    delete:
      description: |-
        The shop takes orders again at once.

        **Roles:** `ADMIN`.
      operationId: closureRemove
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: End the shop's holidays
      tags:
      - Closure
      x-roles:
      - ADMIN
    get:
      description: |-
        While `closed` is true, new orders, entries, allocation requests and grants get `SHOP_CLOSED` with `until` and `message`. A repeated request for an earlier order still gets its stored answer. Closed days move the deadlines of customers.

        **Roles:** none; the call needs no token.
      operationId: closureFind
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClosureView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Get the present or next holidays
      tags:
      - Closure
    put:
      description: |-
        Without `from`, the holidays begin now. `until` must be within a year.

        **Roles:** `ADMIN`.
      operationId: closureSet
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewClosure"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClosureView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Close the shop for holidays
      tags:
      - Closure
      x-roles:
      - ADMIN
  /api/coupon-campaigns:
    get:
      description: |-
        Customers claim a coupon with `POST /api/coupon-campaigns/{campaignId}/claims`.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: campaignList
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfCampaign"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List the coupon campaigns
      tags:
      - Campaign
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
    post:
      description: |-
        The `type` of the discount is `AMOUNT` or `PERCENT`. A campaign has up to 1,000,000 coupons.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: campaignCreate
      parameters:
      - description: A repeated request with the same key has no second effect.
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
        The answer is a JWK set.

        **Roles:** none; the call needs no token.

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
      summary: Get the public keys of the receipts of claims
      tags:
      - CampaignReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/coupon-campaigns/{campaignId}:
    get:
      description: |-
        A claim shortly before the start takes part in a lottery, and `lotteryHash` is the hash of that lottery's secret.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignOne
      parameters:
      - in: path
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
      summary: Get a coupon campaign
      tags:
      - Campaign
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 CAMPAIGN_NOT_FOUND
  /api/coupon-campaigns/{campaignId}/admissions:
    get:
      description: |-
        The log is available once the campaign has ended. `docs/admission-log.md` describes it.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CAMPAIGN_NOT_FOUND`; 409 `CAMPAIGN_NOT_OVER`.
      operationId: campaignReportAdmissions
      parameters:
      - in: path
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
      summary: Download the admission log of a campaign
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
        The answer has the same counts from both, which should agree.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignReportAudit
      parameters:
      - in: path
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
      summary: Compare a campaign in Redis and in the database
      tags:
      - CampaignReport
      x-problem-codes:
      - 404 CAMPAIGN_NOT_FOUND
      x-roles:
      - ADMIN
  /api/coupon-campaigns/{campaignId}/claims:
    post:
      description: |-
        The answer is 201 with the outcome `ASSIGNED` and a `couponCode`, or 202 with `WAITING` and a `position` on the waitlist. A repeated claim gets 200 with the current state. `CAMPAIGN_NOT_OPEN` is the answer before `validFrom`, after `validUntil` and while the campaign is paused. The answer is 503 while Redis is down.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `EMAIL_NOT_CONFIRMED`, `INELIGIBLE`; 404 `CAMPAIGN_NOT_FOUND`; 409 `CAMPAIGN_NOT_OPEN`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: claimClaim
      parameters:
      - in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
          description: Claimed before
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
          description: WAITING
        default:
          $ref: "#/components/responses/Problem"
      summary: "Claim a coupon, or a place on the waitlist for one"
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
        A customer who has a coupon gives it back with `DELETE /api/coupons/{code}` instead.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `NOT_IN_QUEUE`.
      operationId: claimLeave
      parameters:
      - in: path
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
      summary: Leave the waitlist of a campaign
      tags:
      - Claim
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 NOT_IN_QUEUE
      x-roles:
      - CUSTOMER
    get:
      description: |-
        The answer has the customer's coupon, or the place on the waitlist.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CAMPAIGN_NOT_FOUND`, `CLAIM_NOT_FOUND`; 409 `CAMPAIGN_NOT_OPEN`.
      operationId: claimMine
      parameters:
      - in: path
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
      summary: Get the customer's claim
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
        The receipt is a JWS (ES256) of `sub`, `pool`, `number`, `units`, `arrivedAt` and `admittedAt`. A customer without a coupon has none. `GET /api/coupon-campaigns/receipt-keys` has the keys that verify it.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CLAIM_NOT_FOUND`.
      operationId: claimReceipt
      parameters:
      - in: path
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
      summary: Get the signed receipt of the customer's claim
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
        No more coupons can be claimed or issued. With `revoke`, the unused coupons become invalid.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignClose
      parameters:
      - in: path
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
        The new coupons go to the waitlist first. The answer is `CAMPAIGN_NOT_OPEN` after the campaign's end.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CAMPAIGN_NOT_FOUND`; 409 `CAMPAIGN_LIMIT_REACHED`, `CAMPAIGN_NOT_OPEN`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: campaignIssue
      parameters:
      - in: path
        name: campaignId
        required: true
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
        A campaign pauses by itself when Redis and PostgreSQL differ.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignResume
      parameters:
      - in: path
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
      summary: Resume a campaign that has paused
      tags:
      - Campaign
      x-problem-codes:
      - 404 CAMPAIGN_NOT_FOUND
      x-roles:
      - ADMIN
  /api/coupon-campaigns/{campaignId}/statistics:
    get:
      description: |-
        The answer has the counts `requests`, `admitted`, `waiting`, `duplicates` and `givenBack`, in total and for each second. Once the campaign has ended, `series` has only the last 90 days.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `CAMPAIGN_NOT_FOUND`.
      operationId: campaignReportStatistics
      parameters:
      - in: path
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
      summary: Get the statistics of a campaign
      tags:
      - CampaignReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 CAMPAIGN_NOT_FOUND
  /api/coupons:
    get:
      description: |-
        An order takes the code of one of these coupons as its `couponCode`.

        **Roles:** `CUSTOMER`.
      operationId: ownCouponOwn
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfOwnCoupon"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the customer's coupons
      tags:
      - OwnCoupon
      x-roles:
      - CUSTOMER
  /api/coupons/{code}:
    delete:
      description: |-
        In a code, case and hyphens do not matter. The letters I and L are read as 1, and O as 0. A coupon cannot be given back while an order uses it. The answer is 429 if, within 10 minutes, one account has sent 10 wrong codes (including those in orders) or one IP address has sent 100.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `COUPON_NOT_FOUND`; 409 `COUPON_IN_USE`.
      operationId: giveBackGiveBack
      parameters:
      - in: path
        name: code
        required: true
        schema:
          type: string
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Give a coupon back
      tags:
      - GiveBack
      x-problem-codes:
      - 404 COUPON_NOT_FOUND
      - 409 COUPON_IN_USE
      x-roles:
      - CUSTOMER
  /api/customer-groups:
    get:
      description: |-
        `consenting` counts the members who may be sent advertising.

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
      summary: List the groups of customers
      tags:
      - CustomerGroup
      x-roles:
      - SUPPORT
      - ADMIN
    post:
      description: |-
        A name has up to 60 characters. It is taken even if another group has it in different upper and lower case.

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
      summary: Create a group of customers
      tags:
      - CustomerGroup
      x-problem-codes:
      - 409 GROUP_NAME_TAKEN
      x-roles:
      - ADMIN
  /api/customer-groups/{id}:
    delete:
      description: |-
        The accounts of its members stay. A tier of a sale event whose group does not exist has no customers.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerGroupDeleteGroup
      parameters:
      - in: path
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
      summary: Delete a group of customers
      tags:
      - CustomerGroup
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        A name has up to 60 characters. It is taken even if another group has it in different upper and lower case.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `GROUP_NAME_TAKEN`.
      operationId: customerGroupRenameGroup
      parameters:
      - in: path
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
      summary: Rename a group of customers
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
        The link is mailed to the group's unclaimed accounts that are not blocked. The call leaves out those with a valid link from staff (`invitedBefore`), and by default those who have refused advertising (`refusing`).

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: groupInvitationInviteGroup
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: includeRefusing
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
      summary: Send a group the links that claim its imported accounts
      tags:
      - GroupInvitation
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/customer-groups/{id}/members:
    get:
      description: |-
        The members are ordered by name.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerGroupGroupMembers
      parameters:
      - in: path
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
      summary: List the customers in a group
      tags:
      - CustomerGroup
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
    post:
      description: |-
        Each list has at most 1,000 ids, and unknown ids are ignored. A customer can be in 20 groups. The change appears in a member's access token after the next refresh.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `TOO_MANY_GROUPS`.
      operationId: customerGroupChangeGroupMembers
      parameters:
      - in: path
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
      summary: "Add customers to a group, or remove them"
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
        At most 20 customers are found by a part of the recipient's name, or by the phone number, of which the last 4 to 8 digits are compared. The answer is 503 while user-service is down.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerFind_1
      parameters:
      - in: query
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
      summary: Search for customers by the details of a delivery
      tags:
      - Customer
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/directory:
    get:
      description: |-
        `sort` is `NEWEST` by default. The answer is 503 while user-service is down.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerDirectoryCustomerDirectory
      parameters:
      - in: query
        name: group
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - in: query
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
      - in: query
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
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfListedCustomer"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the customers with what they have spent
      tags:
      - CustomerDirectory
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/claims:
    get:
      description: |-
        The coupons are listed without their codes.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerClaimsList
      parameters:
      - in: path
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
                  $ref: "#/components/schemas/CustomerClaim"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List a customer's coupons and places on their waitlists
      tags:
      - CustomerClaims
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/contact:
    get:
      description: |-
        The contact is kept only while a paid order has not arrived, a return is open, or a refund is open or can still fail.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerContact
      parameters:
      - in: path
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
      summary: Get the contact of a customer who has deleted the account
      tags:
      - Customer
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/events:
    get:
      description: |-
        The answer has the last 20 sale events and allocations of the customer, with the shop's last three sale events. `result` is a refusal of an entry, `WAITING`, `LEFT` or `NOT_SERVED`, and in a ballot `LOT_ENTERED`, `LOT_WITHDRAWN` or `LOT_EXCLUDED`. The wines of one offer are added up. Refusals are listed once each, until 30 days after the event.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerEvents
      parameters:
      - in: path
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
                  $ref: "#/components/schemas/Participation"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the sale events that a customer took part in
      tags:
      - Customer
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/orders:
    get:
      description: |-
        The newest order comes first.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerOrderList
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
        This works like `POST /api/orders`, but without `termsVersion`, `confirmedAge` and `Prefer`. The order belongs to the customer, names the member of staff in `placedBy`, and has the same time to pay as a served backorder. `EMAIL_NOT_CONFIRMED` and `ADULT_CHECK_REQUIRED` are about the customer.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `EMAIL_NOT_CONFIRMED`, `OWN_ORDER`; 404 `CUSTOMER_NOT_FOUND`; 409 `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `ORDERING_PAUSED`, `REQUEST_IN_PROGRESS`, `RESERVATION_LIMIT_REACHED`, `SHOP_CLOSED`, `UNPAID_LIMIT_REACHED`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: customerOrderPlace
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
      summary: Place an order for a customer who calls
      tags:
      - CustomerOrder
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 EMAIL_NOT_CONFIRMED
      - 403 OWN_ORDER
      - 404 CUSTOMER_NOT_FOUND
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 ORDERING_PAUSED
      - 409 REQUEST_IN_PROGRESS
      - 409 RESERVATION_LIMIT_REACHED
      - 409 SHOP_CLOSED
      - 409 UNPAID_LIMIT_REACHED
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/spending:
    get:
      description: |-
        `spent` is what the customer has paid, less refunds and chargebacks. Test payments do not count once the shop is live.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerDirectoryCustomerSpending
      parameters:
      - in: path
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
      summary: Get what a customer has spent
      tags:
      - CustomerDirectory
      x-roles:
      - SUPPORT
      - ADMIN
  /api/customers/{id}/unpaid-limit:
    delete:
      description: |-
        The customer's raised limit is removed.

        **Roles:** `ADMIN`.
      operationId: customerReset
      parameters:
      - in: path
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
      summary: Apply the shop's limit of unpaid bottles to a customer again
      tags:
      - Customer
      x-roles:
      - ADMIN
    get:
      description: |-
        The limit applies to the bottles of all unpaid orders, and 0 means that there is none. Orders that staff place or grant may exceed it.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: customerFind
      parameters:
      - in: path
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
      summary: Get how many unpaid bottles a customer may have
      tags:
      - Customer
      x-roles:
      - SUPPORT
      - ADMIN
    put:
      description: |-
        The new limit has to be above the shop's limit.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `CUSTOMER_NOT_FOUND`.
      operationId: customerRaise
      parameters:
      - in: path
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
      summary: Raise a customer's limit of unpaid bottles
      tags:
      - Customer
      x-problem-codes:
      - 404 CUSTOMER_NOT_FOUND
      x-roles:
      - ADMIN
  /api/databases:
    get:
      description: |-
        `rewind` is present while a database has lost the changes from between `lostAfter` and `noticedAt`, and no administrator has resolved that. From a data loss of orders, stock, coupons or sagas until the end of the first audit after it, a shipment, a readiness and a collection get `SHIPPING_STOPPED`, and the rows of a tracking file get that result. `differingClocks` lists `PostgreSQL` or `Redis` if its clock differs from the service's clock by more than 2 s.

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
      summary: "List the databases of all services, with data losses and differing\
        \ clocks"
      tags:
      - Databases
      x-roles:
      - ADMIN
  /api/databases/{service}/rewinds/{id}/resolution:
    post:
      description: |-
        The selling that was stopped because of the data loss resumes within 3 s. The call can be repeated. The answer is 503 if the service does not answer.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: databasesResolve
      parameters:
      - in: path
        name: service
        required: true
        schema:
          type: string
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RewindResolution"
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
      summary: Resolve the data loss of a database
      tags:
      - Databases
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/dead-letters:
    get:
      description: |-
        The newest dead letter comes first. `q` is a key, a message's id, a type, or a part of the error or the payload. The payload is cut after 8,000 characters. `unavailable` lists the services that did not answer, and the answer is 503 if none answered.

        **Roles:** `ADMIN`.
      operationId: deadLettersSearch
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - in: query
        name: topic
        required: false
        schema:
          type: string
      - in: query
        name: status
        required: false
        schema:
          type: string
          enum:
          - WAITING
          - REDRIVEN
          - DISCARDED
      - in: query
        name: q
        required: false
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterPage"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Search the dead letters of all services
      tags:
      - DeadLetters
      x-roles:
      - ADMIN
  /api/dead-letters/{id}/discard:
    post:
      description: |-
        The call can be repeated, and a redriven letter gets `WRONG_STATUS`. The answer is 503 if its service may be down.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: deadLettersDiscard
      parameters:
      - in: path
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
        The dead letter is then `REDRIVEN`, or still `WAITING` with the new `error` among its `actions`. Repeating a successful redrive has no effect, and a discarded letter gets `WRONG_STATUS`. The answer is 503 if its service may be down.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: deadLettersRedrive
      parameters:
      - in: path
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
      summary: Handle a dead letter again
      tags:
      - DeadLetters
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/direct-payments:
    get:
      description: |-
        These orders have an offline payment, and the oldest comes first. `state` is `AWAITED` (the order is `NOTPAYED`), `MISSING` (an entry that had paid the order was withdrawn) or `SURPLUS`.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: moneyEntryList
      parameters:
      - in: query
        name: state
        required: true
        schema:
          type: string
          enum:
          - AWAITED
          - MISSING
          - SURPLUS
      - in: query
        name: way
        required: false
        schema:
          type: string
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfOrderView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: "List the orders whose money is awaited, missing or to be given back"
      tags:
      - MoneyEntry
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/events:
    get:
      description: |-
        The release or ballot that was planned last comes first. With `current=true`, the list has only those that are planned or open. Allocations are not listed. `GET /api/events/{id}` explains the fields.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: eventList
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - in: query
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
                $ref: "#/components/schemas/PageOfEventView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: List the releases
      tags:
      - Event
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
    post:
      description: |-
        The event's units are set aside, and any that are `missing` are set aside as they come in. By default `perCustomer` is 1, `price` is the list price, and `waitingLine`, which gives the event a waitlist, is false.

        - `tiers` open one after the other. A tier is for a grade or for a group, and the last tier is for all customers. A tier whose group does not exist has no customers. A tier can sell `quantity` units until the next one opens.
        - `paymentWindow` is the time to pay for units from the waitlist or from an allocation request. It is an ISO 8601 duration of up to `P30D`, and the shop's default is `PT24H`. A window of an hour or more that would end between 22:00 and 9:00 ends at 9:00 instead.
        - `story` is the body of `PUT /api/events/{id}/story`.
        - `waysToPay` narrows the shop's payment methods, unless that would leave a customer none.
        - `safeguards` work against scripts. `lotteryWindow` is from `PT1S`, the default, to `PT10M`. `confirmedBefore` admits accounts whose address was confirmed or imported before that time, and `boughtBefore: true` admits customers who paid for an order before the event was planned, unless all of that money has gone back. If both are set, a customer has to meet only one of them. With `reviewed: true`, related orders get the hold `REVIEW`.

        **Several wines.** An event of any kind takes 1 to 12 `items` in place of `productId`, `quantity` and `price`. They share its name, times, tiers, safeguards and payment methods. An item's `tiers` has one element for each tier of the event, and absent limits are those of the event. `minimumBottles`, up to 999, is the least that a customer has to order. A wine that lacks units does not hold up the others, and joins when it has them.

        **A ballot** has `ballot`, and no tiers, waitlist, waiting room, pause or allocation requests. `startsAt` < `entriesUntil` ≤ `listClosesAt` < `drawAt` < `endsAt`, and entries last eight weeks at most. By default the list closes at `entriesUntil`, a person can win all wines, and the beacon is used if the shop has one. A beacon proves something only to entrants who see the list before `drawAt`, so leave at least an hour after `listClosesAt`. `usesBeacon` gets 400 if the server cannot verify a known round of the beacon.

        **An allocation** has `kind: "ALLOCATION"`, and is for the customers on its list, who can order their shares until `endsAt`. No offer is sent until it has all units of a wine. Each customer gets one offer and one reminder, and the offers are sent again when a further wine has its bottles. They contain the `message` of up to 2,000 characters. `leftover.to` is `SALE` (the default), `RELEASE` or `STAFF`.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: eventCreate
      parameters:
      - description: A repeated request with the same key has no second effect.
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
              waitingLine: true
              startsAt: 2027-03-05T01:00:00Z
              endsAt: 2027-03-06T01:00:00Z
            schema:
              $ref: "#/components/schemas/NewEvent"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EventView"
          description: Created
        default:
          $ref: "#/components/responses/Problem"
      summary: "Plan a release, an allocation or a ballot"
      tags:
      - Event
      x-problem-codes:
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/events/receipt-keys:
    get:
      description: |-
        The answer is a JWK set.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: eventReportReceiptKeys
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
      summary: Get the public keys of the receipts of entries
      tags:
      - EventReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/events/{id}:
    delete:
      description: |-
        The event is closed, can no longer be listed or found, and returns its units to the stock. The open offers of an allocation are withdrawn by mail.

        - `EVENT_HAS_CUSTOMERS` means that a customer was ever admitted or on the waitlist, or that an allocation ever had an order.
        - `EVENT_IS_HEIR` means that the event is the target release of an allocation's `leftover`.
        - `EVENT_STILL_OPEN` is the answer from the moment at which the event has its units, which is at the earliest 5 s before its start, until shortly after it was closed.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `EVENT_HAS_CUSTOMERS`, `EVENT_IS_HEIR`, `EVENT_STILL_OPEN`.
      operationId: eventDelete
      parameters:
      - in: path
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
      summary: Delete a sale event that no customer took part in
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 EVENT_HAS_CUSTOMERS
      - 409 EVENT_IS_HEIR
      - 409 EVENT_STILL_OPEN
      x-roles:
      - ADMIN
    get:
      description: |-
        `price` is null until it is known. `unpaid` counts the units of an open event that become available again unless they are paid for, and `now` is the server's time. `lotteryHash` is the hash of the secret of the lottery before the start.

        A `SCHEDULED` event has the `reason` `NOT_ENOUGH_STOCK` if it has only `available` units, and it does not open until the `missing` ones have come in. The `reason` of a `PAUSED` event is `OPERATOR` or `DRIFT`.

        `items` has each wine. The same fields on top are those of the first wine, with two exceptions: `status` is the first of `PAUSED`, `OPEN`, `SOLD_OUT`, `SCHEDULED` and `CLOSED` that an item has, and `calledOff` is present only if all wines were cancelled.

        A ballot has `ballot`, whose large counts can be 5 s old, and whose `listReceipt` is the signed `listHash`. Its `status` is `OPEN` from `startsAt` to `endsAt`; until then, bottles that come back go to the next lots. `endsAt` moves if the draw has not happened by then, and by closed days after the draw.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `EVENT_NOT_FOUND`.
      operationId: eventOne
      parameters:
      - in: path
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
                $ref: "#/components/schemas/EventView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Get a sale event
      tags:
      - Event
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 EVENT_NOT_FOUND
    patch:
      description: |-
        Every field can change until 5 s before the start, or before the lottery opens if the event has a lottery window that is longer than the default. After that only `endsAt`, `paymentWindow` and `waysToPay` can change, and `quantity` can grow or fall. Added units go to the waitlist first, and removed ones go back to the stock. `null` empties `price`, `paymentWindow`, `arrivalsPerSecond`, `tiers`, `safeguards` and `waysToPay`. `ballot` is replaced as a whole.

        - `WRONG_STATUS` has `eventStatus`.
        - `NOT_ENOUGH_STOCK` has the largest possible quantity as `available`. Raising `quantity` can also get 503 after 2 s; repeat the request then.
        - `UNITS_PROMISED` has the lowest possible quantity as `promised`.
        - `TERMS_PROMISED` names the field as `term`. From the first entry to a ballot on, and while customers of a release wait for its draw or on its waitlist, a change must not shorten `paymentWindow`, bring `endsAt` forward, take a payment method from any customer, or lower `quantity`.

        **Several wines.** The quantity, the price and the limits are those of the wine in `productId`, or else of the first one. `items` replaces all wines, which can be added, removed or reordered until the first of them has its allotment. One of several wines that is to get the rest of an allocation cannot leave or become the first (`EVENT_IS_HEIR`). An allocation's list has to be empty before another of its wines becomes the first. A change that one wine refuses changes none. But if several open wines ask for more units, those that get them keep them, even if the answer is `NOT_ENOUGH_STOCK`.

        **An allocation** cannot change its wine and price once it has its units, and `quantity` cannot fall below the sum of the shares and the units that staff have given by hand. Once it is open, `endsAt` can only be moved later. After `NOT_ENOUGH_STOCK`, its other fields have still been changed.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `EVENT_IS_HEIR`, `NOT_ENOUGH_STOCK`, `OVER_ALLOCATED`, `TERMS_PROMISED`, `UNITS_PROMISED`, `WRONG_STATUS`.
      operationId: eventChange
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EventChange"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EventView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Change a sale event
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 EVENT_IS_HEIR
      - 409 NOT_ENOUGH_STOCK
      - 409 OVER_ALLOCATED
      - 409 TERMS_PROMISED
      - 409 UNITS_PROMISED
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/events/{id}/admissions:
    get:
      description: |-
        The answer is `WRONG_STATUS` until a release is closed, or until the result of a ballot is published. `docs/admission-log.md` describes the file. That of a ballot has an `ETag`.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: eventReportAdmissions
      parameters:
      - in: path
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
      summary: Download the admission log of a release
      tags:
      - EventReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
  /api/events/{id}/allocations:
    get:
      description: |-
        With several wines, each row also has `items`, and `productId` chooses the wine on top. The file repeats its columns for each further wine as `quantity2`, `taken2` and so on, and can be uploaded again. The answer is 503 while user-service is down.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: listDownload
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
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
                  $ref: "#/components/schemas/ListedShare"
          description: The answer is a file instead if `Accept` is text/csv.
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the list of an allocation
      tags:
      - List
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        The list has at most 5,000 rows, and is stored as a whole or not at all. A customer with the quantity 0 can only make an allocation request. Customers whose quantity changes are told. Customers who are left out keep their orders, lose their request and cannot order more; those with an order get no mail. With several wines, each row has `quantities` in place of `quantity`, in the order of `items`. The numbers of a cancelled wine are ignored.

        The answer is 400 with the `row` of each error if an address is not the confirmed address of a member or is repeated, or if a quantity is less than the customer has already taken. `OVER_ALLOCATED` has `available` and `productId`. The answer is `WRONG_STATUS` after the end, and 503 while user-service is down.

        Send a long list as a file, because as JSON it may exceed 256 KB. A file has one row for each customer, and the fields `email`, `quantity`, `quantity2` and so on. Every wine needs a column, and an empty cell means 0. Unless the columns are chosen, the address is in the column that contains `@`, and the quantity in the column headed `quantity`, `bottles` or `수량`, or by the title of a wine that has its units. If the file has no titles, and only then, the quantity is taken from its only column of whole numbers, and the numbers of several wines follow the address in the order of `items`. A row may also have an address and a quantity in one cell, with a blank between them.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `OVER_ALLOCATED`, `WRONG_STATUS`.
      operationId: listReplace
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Replace the list of an allocation
      tags:
      - List
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 OVER_ALLOCATED
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/events/{id}/allocations/columns:
    post:
      description: |-
        The call changes nothing, and answers how the file would be read.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`.
      operationId: listColumns
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Show the columns of a file for an allocation
      tags:
      - List
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/events/{id}/allocations/grants:
    post:
      description: |-
        The call places an order from the units that belong to no share and no order. The answer is `ADULT_CHECK_REQUIRED` if the customer has not passed the age check. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `OVER_ALLOCATED`, `REQUEST_IN_PROGRESS`, `SHOP_CLOSED`, `WRONG_STATUS`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: listGive
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
      summary: Give a customer bottles of an allocation
      tags:
      - List
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 OVER_ALLOCATED
      - 409 REQUEST_IN_PROGRESS
      - 409 SHOP_CLOSED
      - 409 WRONG_STATUS
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - ADMIN
  /api/events/{id}/allocations/log:
    get:
      description: |-
        The newest entry comes first. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: listLog
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfLoggedAction"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List what has happened in an allocation
      tags:
      - List
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/events/{id}/allocations/preview:
    post:
      description: |-
        The body is a file, as in `PUT /api/events/{id}/allocations`. Each row of the answer has its customer or its `fault`, and with several wines also `quantities`.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`.
      operationId: listPreview
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Check a list for an allocation without saving it
      tags:
      - List
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/events/{id}/allocations/suggestion:
    get:
      description: |-
        The units are shared in proportion to what each customer has paid in the last `months` (24 by default), less refunds and chargebacks, by the Sainte-Laguë method. `perCustomer` is 6 by default. With several wines, each row also has `quantities`, and `productId` chooses the wine on top.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: listSuggest
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      - in: query
        name: months
        required: false
        schema:
          type: integer
          format: int32
          default: 24
          maximum: 120
          minimum: 1
      - in: query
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
      summary: Suggest a list from what customers have bought
      tags:
      - List
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/events/{id}/audit:
    get:
      description: |-
        The answer has the same counts from both, and their `drift`. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: eventReportAudit
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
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
      summary: Compare a release in Redis and in the database
      tags:
      - EventReport
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/events/{id}/cancellation:
    get:
      description: |-
        The answer is that of the `POST`, or `EVENT_NOT_FOUND` if the event was not cancelled.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: callOffProgress
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CallOffView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the progress of cancelling a sale event
      tags:
      - CallOff
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
    post:
      description: |-
        The call works in any status, and can be repeated. The event is closed, and its orders are cancelled and refunded. Orders that were already shipped or collected are not cancelled, and are listed in `sent`. All customers who were admitted, are on the waitlist, or have a lot or an offer get one mail with the `message`, which the event shows as `calledOff`. An allocation grants no requests, and all its units go on sale, whatever its `leftover` was.

        With `productId`, only that wine is cancelled. Its lines leave the orders and are refunded, and its customers get a mail. The other lines stay, unless an unpaid rest would cost too little to be paid. `cancelled` counts the orders that have lost the wine. A release ends when its last open wine is cancelled.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: callOffCallOff
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewCallOff"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CallOffView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: "Cancel a sale event, and refund its orders"
      tags:
      - CallOff
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/events/{id}/close:
    post:
      description: |-
        The call also succeeds if nothing changes. For an allocation, it ends the time in which customers can order their shares.

        The answer is `TERMS_PROMISED` while lots wait: those of a release with a longer `lotteryWindow` than the default, or those of a drawn ballot that wait for units that may come back. Before its draw, a ballot with entrants gets `WRONG_STATUS`. Cancel such an event instead, which tells its entrants.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `TERMS_PROMISED`, `WRONG_STATUS`.
      operationId: eventClose
      parameters:
      - in: path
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
                $ref: "#/components/schemas/EventView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Close a sale event
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 TERMS_PROMISED
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/events/{id}/entries:
    get:
      description: |-
        The newest answer comes first, and a repeated refusal is listed once. The entries are kept for 30 days after the event.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: eventReportEntries
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: outcome
        required: false
        schema:
          type: string
          enum:
          - ADMITTED
          - WAITING
          - SOLD_OUT
          - ALREADY_ENTERED
          - INELIGIBLE
          - EVENT_NOT_OPEN
          - EVENT_CLOSED
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfPastEntry"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List what the customers of a release were told
      tags:
      - EventReport
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
    post:
      description: |-
        An entry to a release gets one of these outcomes:

        - 201 `ADMITTED`, with `Location`: the customer has the order `orderId`. `number` is the place among the admitted customers, counted from 1. If the order ends unpaid, its customer may enter again.
        - 202 `WAITING`: the customer is on the waitlist at `position`. Each returned unit goes to the first customer on it, who gets a mail and has the `paymentWindow` to pay.
        - 202 `QUEUED`, with `Retry-After`: the customer is in the waiting room. Repeat the request after `retryAfter` seconds, with the `ticket` in the header `Queue-Ticket`.
        - 202 `IN_LOTTERY`, only with a `lotteryWindow` of more than a second: repeat the request at `drawAt`, with the same `Idempotency-Key`, to get its result. A lot that loses gets `WAITING`, also if the event has no `waitingLine`. It gets `SOLD_OUT` if it asks for more than can come back, and `IN_LOTTERY` again if the next tier's lottery is already open.

        With `acceptsFewer: true`, the customer gets the units that are free at their turn if these are fewer than `quantity`, also in a lottery or from the waitlist. Otherwise they get all or none. A request with the same `Idempotency-Key` gets the same place until the event ends.

        - `INVALID_REQUEST` is also the answer for more units than `perCustomer`, and for a body of several kilobytes.
        - `INVALID_TICKET` means that the ticket is forged, belongs to another customer or is used up.
        - `INELIGIBLE` means that this customer can never enter this event.
        - `CONFLICT_OF_INTEREST` is the answer for a member of staff who has decided about the event.
        - `EVENT_NOT_OPEN` is the answer before the `startsAt` that applies to this customer, which the problem includes, and while the event is paused.
        - `ALREADY_ENTERED` has the `orderId` of the customer's unpaid order, or of the last paid one if another entry would exceed `perCustomer`.
        - `IDEMPOTENCY_KEY_REUSED` means that the key was used with another `quantity` or `acceptsFewer`.
        - `SERVICE_UNAVAILABLE` means that Redis is down, or that an earlier request of this customer is in progress.

        **Several wines.** The entry takes `items` in place of `quantity`, which is for the first wine, and gives one admission and one order. Without `acceptsFewer`, the customer gets all wines in full or `SOLD_OUT`, and only an entry for one wine can join a waitlist. With it, the customer gets what is left of each wine, and joins the waitlist of each wine of which nothing is left; a request that repeats the key of an admission and adds a wine then gets that admission again. A wine that is cancelled or still lacks its units counts as sold out, and has no waitlist. Each place that a waitlist serves is an order of its own. In the `items` of the answer, `quantity` is what was admitted or what a lot asks for, and 0 for a wine that only has a `position`. The `position` on top is the best one.

        `BELOW_MINIMUM` has the `minimumBottles` that this customer has to order now: those of the event, or all that the customer has bought and could still get if that is less. The bottles in other customers' unpaid orders could come back, so they do not lower it. Only the bottles that the entry would get at once count towards it. A lot is checked when it is taken, and a place on a waitlist has no minimum.

        **A ballot** answers 202 `IN_LOTTERY`. The entry replaces the customer's earlier one, and its receipt is mailed unless nothing has changed. The answer is `EVENT_NOT_OPEN` also for a wine that lacks its bottles, and `EVENT_CLOSED` after `entriesUntil` and for a wine that was cancelled.

        **An allocation** answers 201 `ADMITTED` with one order for all requested units, or for none; `acceptsFewer` has no effect. The customer can take units again that an order has given back. The answer is 400 for a wine that is not on offer or for more units than are left of the share, `INELIGIBLE` without a share, and `ALREADY_ENTERED` while an order is unpaid or when the whole share is taken. `minimumBottles` is at most the sum of the customer's shares, and applies to each order, also to a second one.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 400 `INVALID_TICKET`; 403 `ADULT_CHECK_REQUIRED`, `CONFLICT_OF_INTEREST`, `EMAIL_NOT_CONFIRMED`, `INELIGIBLE`; 404 `EVENT_NOT_FOUND`; 409 `ALREADY_ENTERED`, `BELOW_MINIMUM`, `EVENT_CLOSED`, `EVENT_NOT_OPEN`, `REQUEST_IN_PROGRESS`, `SHOP_CLOSED`, `SHOP_NOT_OPEN`, `SOLD_OUT`, `WRONG_STATUS`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: entryEnter
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: header
        name: Queue-Ticket
        required: false
        schema:
          type: string
      - description: A repeated request with the same key has no second effect.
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
                outcome: WAITING
                position: 4
              schema:
                $ref: "#/components/schemas/EntryView"
          description: "WAITING, QUEUED or IN_LOTTERY"
        default:
          $ref: "#/components/responses/Problem"
      summary: Enter a sale event
      tags:
      - Entry
      x-problem-codes:
      - 400 INVALID_TICKET
      - 403 ADULT_CHECK_REQUIRED
      - 403 CONFLICT_OF_INTEREST
      - 403 EMAIL_NOT_CONFIRMED
      - 403 INELIGIBLE
      - 404 EVENT_NOT_FOUND
      - 409 ALREADY_ENTERED
      - 409 BELOW_MINIMUM
      - 409 EVENT_CLOSED
      - 409 EVENT_NOT_OPEN
      - 409 REQUEST_IN_PROGRESS
      - 409 SHOP_CLOSED
      - 409 SHOP_NOT_OPEN
      - 409 SOLD_OUT
      - 409 WRONG_STATUS
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/events/{id}/entries/me:
    delete:
      description: |-
        With `productId`, the call concerns only that wine. The entry to a ballot can be withdrawn until `entriesUntil`, and a mail confirms that. In an allocation the call declines the offer: the customer then gets no reminder, but keeps the share until the end.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `INELIGIBLE`; 404 `EVENT_NOT_FOUND`, `NOT_IN_QUEUE`; 409 `EVENT_CLOSED`, `EVENT_NOT_OPEN`.
      operationId: entryLeave
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: "Leave the waitlist, the waiting room or the lottery of a sale event"
      tags:
      - Entry
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 INELIGIBLE
      - 404 EVENT_NOT_FOUND
      - 404 NOT_IN_QUEUE
      - 409 EVENT_CLOSED
      - 409 EVENT_NOT_OPEN
      x-roles:
      - CUSTOMER
    get:
      description: |-
        Without an entry, the answer is `ENTRY_NOT_FOUND`, or 204 with `optional=true`. In a release of several wines it shows the latest unpaid order, or else the latest paid one, and changes of a position are not pushed. In an allocation it shows the customer's last order that has not ended.

        After the draw of a ballot, the outcome is `ADMITTED` with the newest `orderId`, or `WAITING` without a win so far. Each item then has its `place`, and in `won` the units with which its `orderId` was placed. `lost` counts further units of its published win that the shop no longer has. `excluded` is true while staff have excluded the entry, and `exclusionReason` has their words until the ballot has ended.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `ENTRY_NOT_FOUND`, `EVENT_NOT_FOUND`.
      operationId: entryMine
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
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
      summary: Get the customer's entry in a sale event
      tags:
      - Entry
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 ENTRY_NOT_FOUND
      - 404 EVENT_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/events/{id}/exclusions/{customerId}:
    delete:
      description: |-
        The customer is told. The answer is `WRONG_STATUS` from `listClosesAt` on.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ENTRY_NOT_FOUND`, `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: eventReadmit
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: path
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
      summary: Take the exclusion of an entry back
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ENTRY_NOT_FOUND
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - SUPPORT
      - ADMIN
    put:
      description: |-
        The `reason` is mailed to the customer. An exclusion stays if the customer withdraws and enters again. The answer is `WRONG_STATUS` from `exclusionsUntil` on. That is halfway between `entriesUntil` and `listClosesAt`, and at least an hour before `listClosesAt`, so that the customer can object.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ENTRY_NOT_FOUND`, `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: eventExclude
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: path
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
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Exclude an entry from a ballot
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 ENTRY_NOT_FOUND
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - SUPPORT
      - ADMIN
  /api/events/{id}/holders:
    get:
      description: |-
        They are ordered by `number`. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: eventReportHolders
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfHolder"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the customers whose bottles are set aside and not paid for
      tags:
      - EventReport
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/events/{id}/lots:
    get:
      description: |-
        The answer is `WRONG_STATUS` until a release is closed, or until the list of a ballot is published. `docs/admission-log.md` describes the file. That of a ballot has an `ETag`.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: eventReportLots
      parameters:
      - in: path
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
      summary: Download the log of the lots of a release
      tags:
      - EventReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
  /api/events/{id}/lots/me:
    get:
      description: |-
        This is the receipt of the customer's last lot, also after the draw. `docs/admission-log.md` describes it.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `ENTRY_NOT_FOUND`, `EVENT_NOT_FOUND`.
      operationId: eventReportLotReceipt
      parameters:
      - in: path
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
      summary: Get the signed receipt of the customer's lot
      tags:
      - EventReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 ENTRY_NOT_FOUND
      - 404 EVENT_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/events/{id}/open:
    post:
      description: |-
        The call also succeeds if the event is already open. An allocation sends its offers. `NOT_ENOUGH_STOCK` has `available`, and is the answer only if no wine could open. `WRONG_STATUS` has `eventStatus`, and is also the answer while a lottery with a longer window than the default is open. The answer is 503 if product-service has not answered within 8 s; the event then opens when its answer arrives.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `NOT_ENOUGH_STOCK`, `WRONG_STATUS`.
      operationId: eventOpen
      parameters:
      - in: path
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
                $ref: "#/components/schemas/EventView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Open a sale event now
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 NOT_ENOUGH_STOCK
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/events/{id}/outcomes:
    get:
      description: |-
        The answer is `WRONG_STATUS` until the result is published, and if version 1.0.0 has closed the list. Another kind of event is not found. `docs/admission-log.md` describes the file. That of a ballot has an `ETag`.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: eventReportOutcomes
      parameters:
      - in: path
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
      summary: Download what became of each bottle of a ballot
      tags:
      - EventReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
  /api/events/{id}/pause:
    post:
      description: |-
        Only an open release can be paused. The call also succeeds if nothing changes.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: eventPause
      parameters:
      - in: path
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
                $ref: "#/components/schemas/EventView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Pause a release
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/events/{id}/related-entries:
    get:
      description: |-
        These are the entries that share a `MAILBOX`, or whose customers' orders share a `PHONE`, `ADDRESS` or `CARD`, and all excluded entries. The largest `group` comes first, and may continue on the next page. Each call compares all entries, so do not poll it. The answer is 404 if the event is no ballot, and 503 while user-service is down.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: relatedEntryList
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfRelatedEntry"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the related entries of a ballot
      tags:
      - RelatedEntry
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/events/{id}/reminder:
    delete:
      description: |-
        The call also succeeds if there was no reminder.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: releaseReminderCancel
      parameters:
      - in: path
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
      summary: Cancel the reminder of a release
      tags:
      - ReleaseReminder
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      x-roles:
      - CUSTOMER
    put:
      description: |-
        The caller gets one mail about 15 minutes before the release opens to them, or before its lottery begins, and one after each change of that time. An allocation is not found. The answer is `RELEASE_NOT_PLANNED` if the release has opened to all or is over.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `EVENT_NOT_FOUND`; 409 `RELEASE_NOT_PLANNED`.
      operationId: releaseReminderRequest
      parameters:
      - in: path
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
      summary: Ask for a mail shortly before a release opens
      tags:
      - ReleaseReminder
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 EVENT_NOT_FOUND
      - 409 RELEASE_NOT_PLANNED
      x-roles:
      - CUSTOMER
  /api/events/{id}/resume:
    post:
      description: |-
        Only an open release can be resumed. The call also succeeds if nothing changes.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: eventResume
      parameters:
      - in: path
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
                $ref: "#/components/schemas/EventView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Resume a release
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/events/{id}/reviews:
    get:
      description: |-
        A group has paid orders of different customers that share a `MAILBOX`, `PHONE`, `ADDRESS` or `CARD`. Groups with an order on hold come first. The answer is 503 while user-service is down.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: reviewGroups
      parameters:
      - in: path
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
      summary: List the groups of related orders of a release
      tags:
      - Review
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/events/{id}/statistics:
    get:
      description: |-
        The answer counts the `requests`, `admitted`, `soldOut`, `duplicates`, `ineligible`, `waiting`, `queued`, `paid`, `timedOut` and `cancelled` of the whole release. Each item of `series` covers one second, and leaves out the counts that are 0. Once the sale has ended, `series` has only the last 90 days.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `EVENT_NOT_FOUND`.
      operationId: eventReportStatistics
      parameters:
      - in: path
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
      summary: Get the statistics of a release
      tags:
      - EventReport
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 EVENT_NOT_FOUND
  /api/events/{id}/story:
    get:
      description: |-
        The answer has the merchant's `text` and `picture`, if there are any. The picture is at `/api/shop/pictures/{name}`. An allocation gets `EVENT_NOT_FOUND`, because its story is only for the customers on its list, who find it in `GET /api/allocations/me`.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `EVENT_NOT_FOUND`.
      operationId: storyOfRelease
      parameters:
      - in: path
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
                $ref: "#/components/schemas/EventStory"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Get the story of a release or a ballot
      tags:
      - Story
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 EVENT_NOT_FOUND
    put:
      description: |-
        The story of a release, a ballot or an allocation can change at any time. `text` has up to 2,000 characters in each language, and `picture` is a name from `POST /api/settings/pictures`. A field that is absent is removed.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: storyReplace
      parameters:
      - in: path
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
                $ref: "#/components/schemas/EventStory"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Replace the story of a sale event
      tags:
      - Story
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/events/{id}/winners:
    get:
      description: |-
        These are the lots that have got an order, in the draw or later, wine by wine in the order of their places.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: eventReportWinners
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfWinner"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the winners of a ballot
      tags:
      - EventReport
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/events/{id}/wishes:
    get:
      description: |-
        The oldest open allocation request comes first. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `EVENT_NOT_FOUND`.
      operationId: wishAll
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfWish"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the requests for more bottles of a sale event
      tags:
      - Wish
      x-problem-codes:
      - 404 EVENT_NOT_FOUND
      x-roles:
      - ADMIN
  /api/events/{id}/wishes/me:
    delete:
      description: |-
        A granted allocation request cannot be withdrawn. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `INELIGIBLE`; 404 `EVENT_NOT_FOUND`; 409 `EVENT_CLOSED`, `EVENT_NOT_OPEN`, `WISH_GRANTED`, `WRONG_STATUS`.
      operationId: wishWithdraw
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Withdraw the customer's allocation request
      tags:
      - Wish
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 INELIGIBLE
      - 404 EVENT_NOT_FOUND
      - 409 EVENT_CLOSED
      - 409 EVENT_NOT_OPEN
      - 409 WISH_GRANTED
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
    get:
      description: |-
        `quantity` is the number of units that the customer asks for beyond `perCustomer` or beyond the share. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `EVENT_NOT_FOUND`.
      operationId: wishMine
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnWish"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the customer's allocation request
      tags:
      - Wish
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 EVENT_NOT_FOUND
      x-roles:
      - CUSTOMER
    put:
      description: |-
        In a release, the customer needs an order of the event, and gets `ENTRY_NOT_FOUND` otherwise. In an allocation, all customers on the list can make an allocation request until the end. A granted request cannot change. With several wines, the call is about the one in `productId`, or else about the first.

        The units that are left when an event ends go to its requests before they go on sale. The requests get one unit each in turn, oldest first, and each becomes one order. While requests are open, the event also waits for the units of its unpaid orders. Staff grant the requests that are made later.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `EMAIL_NOT_CONFIRMED`, `INELIGIBLE`; 404 `ENTRY_NOT_FOUND`, `EVENT_NOT_FOUND`; 409 `EVENT_CLOSED`, `EVENT_NOT_OPEN`, `SHOP_CLOSED`, `SHOP_NOT_OPEN`, `WISH_GRANTED`, `WRONG_STATUS`.
      operationId: wishWish
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewWish"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnWish"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Request more bottles
      tags:
      - Wish
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 403 EMAIL_NOT_CONFIRMED
      - 403 INELIGIBLE
      - 404 ENTRY_NOT_FOUND
      - 404 EVENT_NOT_FOUND
      - 409 EVENT_CLOSED
      - 409 EVENT_NOT_OPEN
      - 409 SHOP_CLOSED
      - 409 SHOP_NOT_OPEN
      - 409 WISH_GRANTED
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
  /api/events/{id}/wishes/{wishId}/grant:
    post:
      description: |-
        The customer gets an order at the event's price, and has the `paymentWindow` to pay. `WISH_GRANTED` has the `orderId`. The answer is `EVENT_NOT_CLOSED` until the event has returned its units.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`, `WISH_NOT_FOUND`; 409 `CUSTOMER_OWES_PAYMENTS`, `EVENT_NOT_CLOSED`, `NOT_ENOUGH_STOCK`, `SHOP_CLOSED`, `WISH_GRANTED`, `WRONG_STATUS`; 503 `SELLING_STOPPED`.
      operationId: wishGrant
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      - in: path
        name: wishId
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewWish"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Wish"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Grant a request
      tags:
      - Wish
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 404 WISH_NOT_FOUND
      - 409 CUSTOMER_OWES_PAYMENTS
      - 409 EVENT_NOT_CLOSED
      - 409 NOT_ENOUGH_STOCK
      - 409 SHOP_CLOSED
      - 409 WISH_GRANTED
      - 409 WRONG_STATUS
      - 503 SELLING_STOPPED
      x-roles:
      - ADMIN
  /api/events/{id}/write-offs:
    post:
      description: |-
        The event has that many units fewer. They leave the stock a moment later, and are not for sale in between. `UNITS_PROMISED` has `promised`. The answer is `WRONG_STATUS` while the event is only planned or is getting more units, and after its end. An allocation allows write-offs until its leftover units have been passed on. With several wines, the call is about the one in `productId`, or else about the first.

        **Roles:** `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `EVENT_NOT_FOUND`; 409 `REQUEST_IN_PROGRESS`, `UNITS_PROMISED`, `WRONG_STATUS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: eventWriteOff
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
                $ref: "#/components/schemas/EventView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Write off broken bottles of a sale event
      tags:
      - Event
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 404 EVENT_NOT_FOUND
      - 409 REQUEST_IN_PROGRESS
      - 409 UNITS_PROMISED
      - 409 WRONG_STATUS
      - 422 IDEMPOTENCY_KEY_REUSED
      x-roles:
      - ADMIN
  /api/factory/deliveries:
    post:
      description: |-
        Each `deliveryId` is counted only once. The quantity is 1 to 1,000,000.

        The request has no token, but the headers of [Standard Webhooks](https://www.standardwebhooks.com): `webhook-id`, `webhook-timestamp` and `webhook-signature`. The timestamp is in seconds, and may be at most 5 minutes off. The signature is `v1,` followed by the base64 of the HMAC-SHA256 over `id.timestamp.body`, and several signatures can be separated by spaces. The key is the base64 text after `whsec_` in the secret. A missing header and a timestamp out of range get `BAD_SIGNATURE`, too.

        **Roles:** none; the call needs no token.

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
      summary: Receive the supplier's signed report of a delivery
      tags:
      - Delivery
      x-problem-codes:
      - 401 BAD_SIGNATURE
      - 404 PRODUCT_NOT_FOUND
  /api/fulfilment:
    get:
      description: |-
        The amounts are for one bottle in the shop's country. `deliveryVaries` says whether the cost depends on the place or on the number of bottles.

        **Roles:** none; the call needs no token.
      operationId: fulfilmentOffered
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
      summary: Get the ways in which orders reach customers
      tags:
      - Fulfilment
  /api/invoices:
    get:
      description: |-
        `month`, such as `2027-01`, narrows the list by the date of issue in the shop's time zone. A live shop leaves out the documents of test payments.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: invoiceList
      parameters:
      - in: query
        name: month
        required: false
        schema:
          type: string
          pattern: "^(?:[0-9]{4}-(0[1-9]|1[0-2]))$"
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfInvoiceView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: "List the invoices and credit notes, newest first"
      tags:
      - Invoice
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/invoices/archive:
    get:
      description: |-
        The ZIP file has the PDF of each document that was issued in `month`, such as `2027-01`, and `list.csv` with their amounts. In that list, the amounts of credit notes are negative.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: invoiceArchive
      parameters:
      - in: query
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
      summary: Download the invoices and credit notes of a month
      tags:
      - Invoice
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/invoices/status:
    get:
      description: |-
        `failures` has up to 100 of the orders whose documents could not be issued; the shop retries them. `withMissingLetters` and `dataLoss` cover the last seven days.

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
      summary: Get what staff have to know about invoices
      tags:
      - Invoice
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/invoices/{id}:
    get:
      description: |-
        It can be read by its customer, and by the roles SUPPORT and ACCOUNTING.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `INVOICE_NOT_FOUND`.
      operationId: invoiceFind
      parameters:
      - in: path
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
      summary: Get an invoice or a credit note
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
        The file is a PDF/A-3 with Factur-X, and never changes. It can be read by its customer, and by the roles SUPPORT and ACCOUNTING. An erased document gets 404.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `INVOICE_NOT_FOUND`.
      operationId: invoiceDownload
      parameters:
      - in: path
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
      summary: Download an invoice or a credit note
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
        The newest key comes first. The list does not have the keys' secrets.

        **Roles:** `ADMIN`.
      operationId: apiKeyKeys
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfApiKey"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the API keys
      tags:
      - ApiKey
      x-roles:
      - ADMIN
    post:
      description: |-
        The roles are one or more of `CELLAR`, `SUPPORT` and `ACCOUNTING`. `expiresAt` is within the next ten years. Only this answer has the `key`, which a program sends in place of an access token. The call needs a login of the last five minutes.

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
      - in: path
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
        These are the shop's OpenID Connect providers.

        **Roles:** none; the call needs no token.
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
      summary: List the login providers
      tags:
      - Provider
  /api/notifications:
    get:
      description: |-
        The newest mail comes first. A mail beyond its recipient's daily allowance is `WITHDRAWN`, and `lastError` says so. A request to pay is `WITHDRAWN` if its order was paid or ended before it was sent.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: notificationList
      parameters:
      - in: query
        name: orderId
        required: false
        schema:
          type: string
          format: uuid
      - in: query
        name: recipient
        required: false
        schema:
          type: string
      - in: query
        name: status
        required: false
        schema:
          type: string
          enum:
          - WAITING_FOR_ADDRESS
          - PENDING
          - SENDING
          - SENT
          - FAILED
          - IN_DOUBT
          - WITHDRAWN
          - SUPPRESSED
          - RECIPIENT_LEFT
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfMailSummary"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Search the mails
      tags:
      - Notification
      x-roles:
      - SUPPORT
      - ADMIN
  /api/notifications/mine:
    get:
      description: |-
        The list has only the mails to the caller.

        **Roles:** `CUSTOMER`.
      operationId: notificationOwn
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfMailSummary"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the customer's mails
      tags:
      - Notification
      x-roles:
      - CUSTOMER
  /api/notifications/new-order-recipients:
    get:
      description: |-
        A shop has up to 5 such addresses.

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
      summary: Get the addresses that are told of each paid order
      tags:
      - NewOrderRecipient
      x-roles:
      - ADMIN
    put:
      description: |-
        Each of up to 5 addresses gets a mail for each order that is paid after it was added. The mail about a pick-up waits 30 s, and is left out if the order is handed over by then.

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
      summary: Set the addresses that are told of each paid order
      tags:
      - NewOrderRecipient
      x-roles:
      - ADMIN
  /api/notifications/suppressions:
    get:
      description: |-
        The newest suppression comes first. Its `cause` is `BOUNCE` or `COMPLAINT`.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: suppressionList
      parameters:
      - in: query
        name: address
        required: false
        schema:
          type: string
      - in: query
        name: inForce
        required: false
        schema:
          type: boolean
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfSuppression"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the addresses that get no mails
      tags:
      - Suppression
      x-roles:
      - SUPPORT
      - ADMIN
  /api/notifications/suppressions/{id}/lift:
    post:
      description: |-
        The suppression stays in the list, with the `reason` and the member of staff who has lifted it.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ALREADY_LIFTED`.
      operationId: suppressionLift
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Lift"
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
      summary: Send mails to a suppressed address again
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
        The answer is `WRONG_STATUS` unless the mail is `SENT`, `FAILED`, `IN_DOUBT` or `SUPPRESSED`, and also for a reminder whose deadline has passed. It is `MAIL_OUTDATED` if a later mail has made this one untrue, such as a request to pay after a newer one or after the payment or the end of its order.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ADDRESS_SUPPRESSED`, `MAIL_OUTDATED`, `WRONG_STATUS`.
      operationId: notificationResend
      parameters:
      - in: path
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
                $ref: "#/components/schemas/MailSummary"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Send a mail again
      tags:
      - Notification
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ADDRESS_SUPPRESSED
      - 409 MAIL_OUTDATED
      - 409 WRONG_STATUS
      x-roles:
      - SUPPORT
      - ADMIN
  /api/notifications/{id}/text:
    get:
      description: |-
        The text lacks codes and the tokens of links. A mail about an order has the text with which it was last sent, until its customer deletes the account. Any other text is written again with the present settings.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: notificationText
      parameters:
      - in: path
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
                $ref: "#/components/schemas/MailText"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the text of a mail
      tags:
      - Notification
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/opening:
    get:
      description: |-
        The shop cannot open for the first time while any of the `gaps` remains. Until it is open, orders, entries and allocation requests of callers who are not staff get `SHOP_NOT_OPEN`.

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
      summary: Get what keeps the shop from opening
      tags:
      - Opening
      x-roles:
      - ADMIN
  /api/opening/identification:
    get:
      description: |-
        `state` is `WORKS`, `NOT_SET_UP`, `KEY_REFUSED` or `NO_ANSWER`.

        **Roles:** `ADMIN`.
      operationId: openingAskAgency
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderStatus"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Ask the identification agency whether it accepts the shop's key
      tags:
      - Opening
      x-roles:
      - ADMIN
  /api/opening/mail:
    get:
      description: |-
        `last` is the newest test mail, as in `GET /api/notifications`.

        **Roles:** `ADMIN`.
      operationId: openingLastMail
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MailTest"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the mail provider and what became of the last test mail
      tags:
      - Opening
      x-roles:
      - ADMIN
    post:
      description: |-
        `language` is `KO`, `EN` or any further language of the shop. `GET /api/opening/mail` tells what became of the mail.

        **Roles:** `ADMIN`.
      operationId: openingSendMail
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewTestMail"
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MailTest"
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Send a test mail
      tags:
      - Opening
      x-roles:
      - ADMIN
  /api/opening/payments:
    get:
      description: |-
        `state` is `WORKS`, `NOT_SET_UP`, `KEY_REFUSED` or `NO_ANSWER`.

        **Roles:** `ADMIN`.
      operationId: openingAskProvider
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderStatus"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Ask the payment provider whether it accepts the shop's key
      tags:
      - Opening
      x-roles:
      - ADMIN
  /api/orders:
    get:
      description: |-
        A member gets their own orders, newest first.

        With `scope=all`, which is only for staff and API keys, the list has all customers' orders with their `customerId`, oldest first. `newestFirst=true` reverses it. `q` is the id of an order, a customer, a product or an event, a coupon code, a tracking number, or a part of a wine's name. An order's number, which is the last eight characters of its id, and a tracking number are found with any separators, and also inside a longer text. `from` and `until` are the first and last day in the shop's zone.

        With `scope=all` and `Accept: text/csv`, the answer is a file of all matching orders. With the media type of `.xlsx`, it is a workbook with a sheet of the orders and a sheet of their lines. Requests for files refuse `newestFirst` and unknown parameters.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: orderList
      parameters:
      - in: query
        name: status
        required: false
        schema:
          type: string
          enum:
          - PENDING
          - RESERVED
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
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - in: query
        name: refunded
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: q
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - in: query
        name: from
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - in: query
        name: until
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - in: query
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
          description: The answer is a file instead if `Accept` is application/vnd.openxmlformats-officedocument.spreadsheetml.sheet
            or text/csv.
        default:
          $ref: "#/components/responses/Problem"
      summary: "List the customer's orders, or search all orders"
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
        The answer has the order, which is `PENDING` while the saga decides, and its `Location`. With the header `Prefer: wait=5`, the call waits that many seconds for the decision, at most 30. An order has 1 to 20 lines, each with a quantity of 1 to 999.

        `whenOutOfStock` is `CANCEL` (the default) or `RESERVE`, which makes the order a backorder, allows only one line, and needs a confirmed e-mail address. The coupon of a backorder is checked at once, and is redeemed when the order is served if it is still valid then.

        `fulfilment` is `{type:"PICKUP",storeId}` or `{type:"DELIVERY",address,note}`; without it, staff decide. The country defaults to the shop's, and `note` is for the courier. `postalCode` is required in countries that have postal codes, has to have their format, and is stored as they write it. `phone` has to be a valid number as dialled in that country or in the shop's.

        `termsVersion` has to be one of the `versions` of `GET /api/shop/terms`, here and at the payment. Without it, the order stores the version that is in force. An order of a sale or by staff gets its version when its payment begins or a payment method is chosen. If `GET /api/shop` has an `ageToConfirm`, ask the buyer to confirm that age, and send it as `confirmedAge` (18 to 25) here or with the payment session. The order keeps the first one, and no call is refused for lacking it.

        - `RESERVATION_LIMIT_REACHED` has `max` and `reserved`: the customer would have more bottles or cases of a wine on backorder than the shop allows, which is 12 by default.
        - `UNPAID_LIMIT_REACHED` has `unpaid` and `limit`, both in bottles.
        - `ORDERING_PAUSED` has `until`, and follows several orders that ended unpaid.
        - `FULFILMENT_NOT_POSSIBLE` means that the shop does not offer that fulfilment.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`, `EMAIL_NOT_CONFIRMED`; 409 `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `ORDERING_PAUSED`, `REQUEST_IN_PROGRESS`, `RESERVATION_LIMIT_REACHED`, `SHOP_CLOSED`, `SHOP_NOT_OPEN`, `UNPAID_LIMIT_REACHED`; 422 `IDEMPOTENCY_KEY_REUSED`; 503 `SELLING_STOPPED`.
      operationId: orderPlace
      parameters:
      - in: header
        name: Prefer
        required: false
        schema:
          type: string
      - description: A repeated request with the same key has no second effect.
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
      - 409 COUNTRY_NOT_SERVED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 ORDERING_PAUSED
      - 409 REQUEST_IN_PROGRESS
      - 409 RESERVATION_LIMIT_REACHED
      - 409 SHOP_CLOSED
      - 409 SHOP_NOT_OPEN
      - 409 UNPAID_LIMIT_REACHED
      - 422 IDEMPOTENCY_KEY_REUSED
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/orders/changes:
    get:
      description: |-
        Without a cursor, the feed begins with all orders. `size` is at most 100. A cursor gets `CURSOR_INVALIDATED` after a restore of the database. `docs/integrations.md` says how a program follows the feed.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 410 `CURSOR_INVALIDATED`.
      operationId: changedOrderChanges
      parameters:
      - in: query
        name: cursor
        required: false
        schema:
          type: string
      - in: query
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
      summary: List the orders that have changed since a cursor
      tags:
      - ChangedOrder
      x-problem-codes:
      - 410 CURSOR_INVALIDATED
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/orders/{id}:
    get:
      description: |-
        A customer can read only their own orders. `docs/http-api.md` explains the statuses.

        - Until stock is reserved, the lines have no names, and their prices are 0. `name` and `nameKo` are the wine's `title` and `titleKo` at that moment.
        - If a wine is sold in cases, its line has `packSize`, which is the number of bottles in a case. Its `quantity` and `unitPrice` then refer to whole cases.
        - `shownPrice` is the unit price that the customer saw, and is present only if the price has risen. A line's `discount` is its share of the coupon's discount.
        - Cancelled and refunded bottles are removed from `lines`, and `total` is the cost of the remaining ones. Once that has happened to a paid bottle, `bought` lists the `quantity` that was paid for of each wine, and how much of it was `refunded`. An order that has ended keeps its last `lines`.
        - An order that has left the shop keeps its status when all its bottles or all its money are refunded, and gets `refunded: true`.
        - With a `hold`, the order is not sent or handed over.
        - Only the order's customer sees `pickupCode`. `postalCode` is empty if the address has no postal code.
        - An order has `directPayment` once an offline payment is chosen. Only staff get its `entries`, and `inDoubt: true` while the audit names the order.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: orderOne
      parameters:
      - in: path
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
      summary: Get an order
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
        These are the last 200 changes by staff and API keys, newest first.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: staffActionActions
      parameters:
      - in: path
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
      summary: List who has changed an order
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
        The order's customer or staff can change the address while the order is `RESERVED`, `NOTPAYED` or `PREPARING`, and is not packed. The price does not change. If the order is paid, the customer gets a mail.

        - `FULFILMENT_NOT_POSSIBLE` is the answer for a pick-up.
        - `FULFILMENT_MISSING` means that the customer has not chosen a fulfilment. Staff can give such an order an address once it is paid.
        - `COUNTRY_FIXED` is the answer if the customer changes the country of a paid order, or moves it to a place with another VAT.
        - `DELIVERY_ZONE_FIXED` is the answer if the customer moves a paid order or its box to a dearer zone, or if an unpaid order would change its zone, which `PUT /api/orders/{id}/fulfilment` can do.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_FIXED`, `COUNTRY_NOT_SERVED`, `DELIVERY_ZONE_FIXED`, `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_PACKED`, `WRONG_STATUS`.
      operationId: fulfilmentChangeAddress
      parameters:
      - in: path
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
      summary: Change the address of an order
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
        Without one, an invoice goes to the delivery address, or else to the member's name. An invoice that is already issued is mended by a credit note and a new invoice. A customer can do that twice within 30 days of the first invoice, and the role SUPPORT at any time. An order that gets no invoice, or whose invoice is fully credited, gets `BILLING_ADDRESS_FIXED`. The same address changes nothing.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `BILLING_ADDRESS_FIXED`.
      operationId: orderInvoicePutBillingAddress
      parameters:
      - in: path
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
      summary: Give or change the billing address of an order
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
        The order's customer and staff can read them. The orders in `apart` are unpaid, on hold, or were sent at another time. A box is `full` with ten orders, including those that have ended, and nothing can then be added to it.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: fulfilmentFind
      parameters:
      - in: path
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
      summary: List the other orders in an order's box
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
        Both orders belong to the caller. The unpaid order gets the address of the paid order `orderId`, and both have that id as their `boxId`. Delivery is priced for the whole box: the added order pays only an increase, and if its payment makes the box free, the delivery that was paid is refunded. `PUT /api/orders/{id}/fulfilment` takes it out again.

        The answer is `BOX_CLOSED` unless the other order is to be sent, was priced for delivery to its present zone, and is neither packed, on hold nor itself added. It is `COUNTRY_NOT_SERVED` if the shop no longer delivers there, and `FULFILMENT_NOT_POSSIBLE` if too little would be left to pay.

        The address, packing, shipment and delivery of one order then apply to the whole box. While an added order is paid, the customer cannot cancel the order to which it was added.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `BOX_CLOSED`, `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `WRONG_STATUS`.
      operationId: fulfilmentAdd
      parameters:
      - in: path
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
      summary: Add an unpaid order to a paid one that is not packed yet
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
        The order's customer or `SUPPORT` can cancel. The answer has the order, even if it was already cancelled, and any payment is returned. If the customer cancels an added order and the rest of its box loses free delivery, that cost is kept back, and appears as `keptForBox`. A `message` from staff is mailed to the customer, and appears in the order as `cancellationMessage`. Their `reason` appears as `cancellationNote`, which only staff can read.

        With `lines`, the call is a partial cancellation, and only then does it use an `Idempotency-Key`. An unpaid order's total falls. For a paid order, the price of these bottles less their share of the discount is refunded, and `reason` and `message` belong to that refund. When staff cancel lines, the order keeps its coupon and its free delivery. When the customer does, the rest is checked again against the minimum amounts for both, and loses each benefit whose minimum it no longer reaches.

        The answer is `NOT_CANCELLABLE` once the order is `SHIPPING` or `COLLECTED`, if it has ended in another way, while a payment takes longer than 4 s, and for the customer once it is packed. A partial cancellation also gets it if the rest would cost too little to be charged or more than was paid, or if the customer would keep fewer than the order's `minimumBottles`.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `NOT_CANCELLABLE`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: cancellationCancel
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
      summary: "Cancel an order, or some of its bottles"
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
  /api/orders/{id}/clearance:
    post:
      description: |-
        The call ends the hold `REVIEW`, and can be repeated. The order is compared with others again only if its address or phone number changes. No member of staff can clear an own order.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`.
      operationId: reviewClear
      parameters:
      - in: path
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
      summary: Let an order go that is held for review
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
        The order becomes `COLLECTED`, and names the member of staff who handed it over. After 5 wrong codes, the answer is 429 for 10 minutes.

        An order that is paid at pick-up takes the `payment`, and need not have been `READY`. A wrong code or amount records nothing. After a 503 the money may be recorded: keep the bottles, and repeat the call. `STOCK_LOST` means that the order has ended since its money was recorded.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `AMOUNT_DIFFERS`, `CONTENTS_CHANGED`, `FULFILMENT_NOT_POSSIBLE`, `NO_DIRECT_PAYMENT`, `ORDER_ON_HOLD`, `REPLACEMENT_NOT_PAID_FOR`, `SHIPPING_STOPPED`, `STOCK_LOST`, `TOO_MANY_ENTRIES`, `WRONG_STATUS`; 422 `WRONG_CODE`.
      operationId: fulfilmentCollect
      parameters:
      - in: path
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
      summary: Hand an order over in a store
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 AMOUNT_DIFFERS
      - 409 CONTENTS_CHANGED
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NO_DIRECT_PAYMENT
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
        The order has to be `NOTPAYED` or `READY`, and gets a later `paymentDueAt` or `pickup.collectBy`. `until` is at most 90 days ahead, and a deadline never moves back. An unpaid order whose customer has not confirmed the e-mail address gets `CUSTOMER_NOT_CONFIRMED`, or 503 if user-service cannot tell.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `CUSTOMER_NOT_CONFIRMED`, `EXTENSION_LIMIT_REACHED`, `OTHERS_WAIT`, `WRONG_STATUS`.
      operationId: paymentExtensionMoveDeadline
      parameters:
      - in: path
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
      summary: Give a customer more time to pay or to collect
      tags:
      - PaymentExtension
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 CUSTOMER_NOT_CONFIRMED
      - 409 EXTENSION_LIMIT_REACHED
      - 409 OTHERS_WAIT
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/delivery:
    delete:
      description: |-
        This undoes a step that was recorded by mistake. The order is `SHIPPING` again.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: fulfilmentWithdrawDelivery
      parameters:
      - in: path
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
      summary: Withdraw the delivery of an order that has not arrived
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
        The order has to be `SHIPPING`, and becomes `DELIVERED`. Its time for withdrawals begins.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: fulfilmentDeliver
      parameters:
      - in: path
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
      summary: Record that an order has arrived
      tags:
      - Fulfilment
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - ADMIN
  /api/orders/{id}/fulfilment:
    put:
      description: |-
        Only the order's customer can choose, and only until its payment has begun. The answer has the new delivery cost. An order that was added to a box is taken out of it.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_NOT_SERVED`, `FULFILMENT_NOT_POSSIBLE`, `WRONG_STATUS`.
      operationId: fulfilmentChoose
      parameters:
      - in: path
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
      summary: Choose pick-up or delivery for an unpaid order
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
        They can be read by the order's customer, and by the roles SUPPORT and ACCOUNTING. A document is issued some seconds after its payment or refund, and later during a release; `pending` is true until then.

        **Roles:** `CUSTOMER`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: orderInvoiceFind
      parameters:
      - in: path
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
      summary: "Get an order's invoices, credit notes and billing address"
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
        The client makes the UUID `id`, and the same one again has no effect. The answer has the order, after up to 5 s if it is `PAYING`. An order can have 50 entries. `AMOUNT_DIFFERS` has `expected`, and means that the amount received is not `missing` and `acceptDifference` is not true, or that more than `surplus` is given back.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `AMOUNT_DIFFERS`, `FULFILMENT_NOT_POSSIBLE`, `NO_DIRECT_PAYMENT`, `TOO_MANY_ENTRIES`, `WRONG_STATUS`.
      operationId: moneyEntryRecord
      parameters:
      - in: path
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
      summary: Record money that was received or given back
      tags:
      - MoneyEntry
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 ORDER_NOT_FOUND
      - 409 AMOUNT_DIFFERS
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NO_DIRECT_PAYMENT
      - 409 TOO_MANY_ENTRIES
      - 409 WRONG_STATUS
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/money-entries/{entryId}:
    delete:
      description: |-
        The entry no longer counts. A paid order that then lacks money is `NOTPAYED` again, with a new `paymentDueAt`. If it has left the shop, shares a box or has a refund, it keeps its status, and has the `hold` `UNPAID`.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `MONEY_ENTRY_NOT_FOUND`, `ORDER_NOT_FOUND`; 409 `FULFILMENT_NOT_POSSIBLE`, `WRONG_STATUS`.
      operationId: moneyEntryWithdraw
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: path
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
      summary: Withdraw an entry of money that was a mistake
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
  /api/orders/{id}/packing:
    delete:
      description: |-
        The order loses `packedAt`, so its address can change again.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: fulfilmentUnpack
      parameters:
      - in: path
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
      summary: Mark an order as not packed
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
        The order gets `packedAt`, after which its address cannot change. The call also confirms changed contents, even of an order for pick-up.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_ON_HOLD`, `WRONG_STATUS`.
      operationId: fulfilmentPack
      parameters:
      - in: path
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
    post:
      description: |-
        Only the order's customer can pay. The answer is 200 with the order in `PREPARING`, or 202 with the order in `PAYING` if committing the stock and taking the money last longer than 5 s. After 402 and 503, the customer may try again. A refusal that is about the order includes its `orderStatus`.

        - `PAYMENT_DECLINED` has `noMoneyMoved: true` if the provider has confirmed that nothing was charged.
        - `PAYMENT_ACTION_REQUIRED` has the `url` at which the customer has to confirm the payment first.
        - `TOTAL_ROSE` changes nothing, and means that the total is higher than `shownTotal`, the amount that the customer agreed to.
        - `FULFILMENT_MISSING` means that the shop only delivers, and the order has no address.
        - `PAYMENTS_NOT_SET_UP` means that the shop has no payment provider.
        - `SERVICE_UNAVAILABLE` has `behindOtherPayments: true` if the request has waited 5 s behind other payments, or while another order of its box is `PAYING`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 402 `PAYMENT_ACTION_REQUIRED`, `PAYMENT_DECLINED`; 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `NOT_PAYABLE`, `PAYMENTS_NOT_SET_UP`, `TOTAL_ROSE`, `WAY_NOT_OFFERED`; 410 `PAYMENT_WINDOW_CLOSED`; 503 `PAYMENT_UNAVAILABLE`, `SELLING_STOPPED`.
      operationId: paymentPay
      parameters:
      - in: path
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
              shownTotal: 81000
            schema:
              $ref: "#/components/schemas/PaymentRequest"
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
      - 409 TOTAL_ROSE
      - 409 WAY_NOT_OFFERED
      - 410 PAYMENT_WINDOW_CLOSED
      - 503 PAYMENT_UNAVAILABLE
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/orders/{id}/payment-extensions:
    post:
      description: |-
        The customer's order gets a `paymentDueAt` that is one payment window later, even if that is at night. An order can be extended ten times. The answer is `OTHERS_WAIT` while the wine has backorders, and for orders of sale events. It is 503 if product-service has not answered within 5 s; the deadline then moves when its answer arrives.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `EMAIL_NOT_CONFIRMED`; 404 `ORDER_NOT_FOUND`; 409 `EXTENSION_LIMIT_REACHED`, `OTHERS_WAIT`, `WRONG_STATUS`.
      operationId: paymentExtensionExtend
      parameters:
      - in: path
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
      summary: Ask for more time to pay
      tags:
      - PaymentExtension
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 EMAIL_NOT_CONFIRMED
      - 404 ORDER_NOT_FOUND
      - 409 EXTENSION_LIMIT_REACHED
      - 409 OTHERS_WAIT
      - 409 WRONG_STATUS
      x-roles:
      - CUSTOMER
  /api/orders/{id}/payment-sessions:
    post:
      description: |-
        Only the order's customer can pay. `fulfilment` is the body of `PUT /api/orders/{id}/fulfilment`, and is checked and stored in the same way before the amount is fixed. It stays stored after `PAYMENT_UNAVAILABLE`.

        The browser goes to `url` to pay. If the provider needs a script, `url` is `/pay/{id}`, and `parameters` are for that script. The browser returns to `/orders/{id}?paymentKey=…&amount=…`, and `paymentKey` is the `token` for `POST /api/orders/{id}/payment`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_NOT_SERVED`, `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `NOT_PAYABLE`, `PAYMENTS_NOT_SET_UP`, `TOTAL_ROSE`, `WAY_NOT_OFFERED`; 410 `PAYMENT_WINDOW_CLOSED`; 503 `PAYMENT_UNAVAILABLE`, `SELLING_STOPPED`.
      operationId: paymentStart
      parameters:
      - in: path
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
      summary: Begin a payment at the provider's page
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
      - 409 TOTAL_ROSE
      - 409 WAY_NOT_OFFERED
      - 410 PAYMENT_WINDOW_CLOSED
      - 503 PAYMENT_UNAVAILABLE
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
  /api/orders/{id}/quotes:
    post:
      description: |-
        Nothing changes. The order's customer learns what cancelling or returning these bottles would do, and staff learn what refunding them would do. `shortfall` is what the rest would cost beyond what was paid.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: quoteQuote
      parameters:
      - in: path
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
                $ref: "#/components/schemas/Quote"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get what an order would cost without some of its bottles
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
        This undoes a step that was recorded by mistake. The order is `PREPARING` again. Its pick-up code becomes invalid, and the customer gets a mail about that.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: fulfilmentWithdrawReadiness
      parameters:
      - in: path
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
      summary: Withdraw the readiness of an order that is not ready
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
        The order becomes `READY`, and the customer gets a pick-up code. `POST /api/orders/{id}/shipment` explains the problem codes.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `CONTENTS_CHANGED`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_ON_HOLD`, `REPLACEMENT_NOT_PAID_FOR`, `SHIPPING_STOPPED`, `WRONG_STATUS`.
      operationId: fulfilmentReady
      parameters:
      - in: path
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
        The order's customer and staff get the refunds that were made while the order continued. `all=true` adds the refund that was made when it ended. `status` is `PENDING` until the customer has the money, and becomes `PENDING` again if a refund fails later. `state` gives the reason, as `docs/payments.md` explains, and `settlement` says how staff paid the refund by another method. The refunds of an offline payment are `DUE` until staff record their settlement, or `SET_OFF` if money was missing.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: refundRefunds
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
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
      summary: List the refunds of an order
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
        The refund is `PENDING` or `REFUNDED`, and its `delivery` is the part of the amount that is for the delivery. Only staff can read `reason`, and the customer gets `message`. The answer is `NOT_REFUNDABLE` if nothing was paid or the payment is disputed.

        Without `amount`, the refund is what the lines cost, plus the delivery cost if they are the last ones of their box. Without `lines`, the refund lowers the price of the wine `forProductId`, of the delivery with `forDelivery: true`, or else of the whole order. Such an amount stays with the bottles that are kept, so it lowers a later refund only if these cost less.

        Bottles that the customer is giving back are refunded first, which settles their withdrawal; `besideWithdrawals: true` says that the lines refer to other bottles. `returnReason` is the reason of a withdrawal, and applies to all lines. Without it, bottles that are being given back have the customer's reason, and others are the shop's fault. An `amount` that covers the lines in full also makes them the shop's fault.

        An order that has not left ends with its last lines, and is refunded in full. With `CHANGED_MIND`, the delivery that the rest of its box needs is kept back as `keptForBox`.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `NOT_REFUNDABLE`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`, `REFUND_TOO_LARGE`.
      operationId: refundRefund
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
      summary: Refund bottles or an amount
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
        The answer comes after up to 5 s, and is a new order that has the wines, prices and money of the lapsed one. Read its `status`, because the saga can refuse it. `directPayment.reinstatedAs` and `reinstates` link the two, and a repeated call answers with the same order.

        A refusal records nothing. A wine that is off sale causes `NO_STOCK_TO_REINSTATE`, too. The answer is `NOT_REINSTATABLE` if the order has not lapsed within the last 30 days, is on hold or is not covered by its money, if the stock cannot be looked up, or if its customer's account is deleted or blocked.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `NOT_REINSTATABLE`, `NO_STOCK_TO_REINSTATE`; 503 `SELLING_STOPPED`.
      operationId: reinstatementReinstate
      parameters:
      - in: path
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
      summary: Fill a lapsed order whose money has come late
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
        Each replacement is an order that names this one in `replaces`.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: replacementReplacements
      parameters:
      - in: path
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
      summary: List the replacements of an order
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
        The answer is a new order that costs nothing, goes to the same place, and names this order in `replaces`. It is `NOT_REPLACEABLE` if the order has not left the shop or is on hold, or if the bottles are refunded, being returned or being replaced. `NO_STOCK_TO_REPLACE` has `productId` and `available`, the units that are free of orders, backorders and sales.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `NOT_REPLACEABLE`, `NO_STOCK_TO_REPLACE`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: replacementPlace
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
      summary: Send bottles of an order again at no charge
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
  /api/orders/{id}/shipment:
    delete:
      description: |-
        This is possible until the order is delivered or refunded. The order is `PREPARING` again.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `FULFILMENT_NOT_POSSIBLE`, `WRONG_STATUS`.
      operationId: fulfilmentWithdraw
      parameters:
      - in: path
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
      summary: Withdraw a shipment that did not leave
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
        Each tracking number stands for one parcel. If one field contains several numbers of at least nine characters, it is split into those numbers. Until the order is delivered or refunded, another call with all numbers corrects the shipment or adds parcels, and sends a new mail. Shipping a box takes unpaid orders out of it, and they get their own delivery costs again.

        - `ADDRESS_CHANGED` means that the address was changed after the payment, and the order is not packed.
        - `CONTENTS_CHANGED` means that bottles were cancelled or refunded after the payment, and the order was not packed since.
        - `BOX_NOT_PACKED` is the answer for a box until it is packed, and while one of its orders is `PAYING`.
        - `REPLACEMENT_NOT_PAID_FOR` is the answer for a replacement of bottles that were refunded since, or whose payment is disputed.
        - `TRACKING_NUMBER_IN_USE` needs `refuseUsedNumbers: true`. It has the `orderId` of an order for another customer or address that was sent under one of the numbers within 90 days.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `ORDER_NOT_FOUND`; 409 `ADDRESS_CHANGED`, `BOX_NOT_PACKED`, `CONTENTS_CHANGED`, `FULFILMENT_NOT_POSSIBLE`, `ORDER_ON_HOLD`, `REPLACEMENT_NOT_PAID_FOR`, `SHIPPING_STOPPED`, `TRACKING_NUMBER_IN_USE`, `WRONG_STATUS`.
      operationId: fulfilmentShip
      parameters:
      - in: path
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
      summary: Record or correct the shipment of an order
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
        A customer can read only the timelines of their own orders. The `code` of an entry says what happened, and its `data` has the values of that time, such as `{"amount": 55000}` for `PAYMENT_CAPTURED`. Amounts are in minor units. The order says what is due now.

        `detail` is the entry as a sentence. It is in `language` if the shop offers that, and otherwise in the member's language or in that of `Accept-Language`.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: timelineTimeline
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: language
        required: false
        schema:
          type: string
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
      summary: Get the timeline of an order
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
  /api/orders/{id}/way-to-pay:
    put:
      description: |-
        The order's customer or `SUPPORT` chooses an offline payment, `AT_PICKUP` or `TRANSFER`, and the order stays `NOTPAYED`. With `AT_PICKUP` the customer gets `pickupCode`, and the order cannot be sent. Groups and limits do not bind `SUPPORT`. After five choices, the answer is `WAY_NOT_OFFERED`.

        Only the first choice moves `paymentDueAt`, and extensions are refused afterwards. The answer is 503 until the stock is held for longer. That choice needs a confirmed e-mail address: without one, the customer gets `EMAIL_NOT_CONFIRMED`, and `SUPPORT` gets `CUSTOMER_NOT_CONFIRMED`.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`, `EMAIL_NOT_CONFIRMED`; 404 `ORDER_NOT_FOUND`; 409 `COUNTRY_NOT_SERVED`, `CUSTOMER_NOT_CONFIRMED`, `FULFILMENT_MISSING`, `FULFILMENT_NOT_POSSIBLE`, `NOT_PAYABLE`, `ORDERING_PAUSED`, `RESERVATION_LIMIT_REACHED`, `SHOP_CLOSED`, `TOTAL_ROSE`, `UNPAID_LIMIT_REACHED`, `WAY_NOT_OFFERED`; 410 `PAYMENT_WINDOW_CLOSED`; 503 `PAYMENT_UNAVAILABLE`, `SELLING_STOPPED`.
      operationId: directPaymentChoose
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WayChoice"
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
      summary: Choose to pay at pick-up or by transfer
      tags:
      - DirectPayment
      x-problem-codes:
      - 403 CONFLICT_OF_INTEREST
      - 403 EMAIL_NOT_CONFIRMED
      - 404 ORDER_NOT_FOUND
      - 409 COUNTRY_NOT_SERVED
      - 409 CUSTOMER_NOT_CONFIRMED
      - 409 FULFILMENT_MISSING
      - 409 FULFILMENT_NOT_POSSIBLE
      - 409 NOT_PAYABLE
      - 409 ORDERING_PAUSED
      - 409 RESERVATION_LIMIT_REACHED
      - 409 SHOP_CLOSED
      - 409 TOTAL_ROSE
      - 409 UNPAID_LIMIT_REACHED
      - 409 WAY_NOT_OFFERED
      - 410 PAYMENT_WINDOW_CLOSED
      - 503 PAYMENT_UNAVAILABLE
      - 503 SELLING_STOPPED
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/orders/{id}/ways-to-pay:
    get:
      description: |-
        These are the payment methods that the shop and the order's sale offer to its customer, with the time to pay in each. Paying with any other method gets `WAY_NOT_OFFERED` with `ways`.

        `account` and `reference` are present if a transfer is offered or was chosen. The customer quotes `reference` with the transfer. It is a creditor reference (ISO 11649), or in won the order's number. While the order awaits a transfer of euros to an IBAN, `qrCode` has a payment QR code (EPC) for the `amount` that is left to pay. Its `image` is an SVG as a data URI. Ask again whenever the order has changed.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: orderWaysList
      parameters:
      - in: path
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
                $ref: "#/components/schemas/OrderWays"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the payment methods that the caller may use for an order
      tags:
      - OrderWays
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - CUSTOMER
  /api/orders/{id}/withdrawals:
    get:
      description: |-
        The order's customer and staff can read them. `until` is the deadline for further withdrawals.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: withdrawalOfOrder
      parameters:
      - in: path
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
      summary: List the returns of an order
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
        The order's customer asks to return wine that was shipped or collected. `reason` is `CHANGED_MIND` (the default), or one of the shop's faults: `DAMAGED`, `FAULTY` and `WRONG_WINE`. There is no deadline until the delivery is recorded. A mail confirms the withdrawal with its date and time.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `CONFLICT_OF_INTEREST`; 404 `NOT_FOUND`; 409 `NOT_WITHDRAWABLE`.
      operationId: withdrawalRequest
      parameters:
      - in: path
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
      summary: Announce that bottles are given back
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
        `id` is the id of the order. A difference is listed until it is settled.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: paymentDifferenceList
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfListed"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the payments that differ from the provider's ledger
      tags:
      - PaymentDifference
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/payments/disputes:
    get:
      description: |-
        The call lists the open disputes with the nearest deadline first or, with `orderId`, all disputes of that order.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: disputeList
      parameters:
      - in: query
        name: orderId
        required: false
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfOfOrder"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List disputed payments
      tags:
      - Dispute
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/payments/disputes/{orderId}/decision:
    post:
      description: |-
        This records `LOST` or `CLOSED` if the provider does not report the decision.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 409 `NOT_DISPUTED`.
      operationId: disputeDecide
      parameters:
      - in: path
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
      summary: Record the bank's decision about a dispute
      tags:
      - Dispute
      x-problem-codes:
      - 403 OWN_ORDER
      - 409 NOT_DISPUTED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/payments/notifications:
    post:
      description: |-
        The request has no token. A webhook with a wrong signature changes nothing. After a 503, the provider sends it again.

        **Roles:** none; the call needs no token.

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
      summary: Receive a signed webhook of the payment provider
      tags:
      - PaymentNotification
      x-problem-codes:
      - 401 BAD_SIGNATURE
      - 503 PAYMENT_UNAVAILABLE
  /api/payments/refunds:
    get:
      description: |-
        The oldest refund comes first.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: openRefundList
      parameters:
      - in: query
        name: state
        required: false
        schema:
          type: string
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
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfRefund"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the refunds that customers wait for
      tags:
      - OpenRefund
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/payments/refunds/{id}/retry:
    post:
      description: |-
        The provider is asked once more, and the answer has the refund.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `REFUND_NOT_FOUND`; 409 `REFUND_NOT_FAILED`.
      operationId: openRefundRetry
      parameters:
      - in: path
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
      summary: Ask the provider for a failed refund again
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
        The refund has to be `FAILED` or `DUE`. The customer can read the text of `settlement`.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `REFUND_NOT_FOUND`; 409 `REFUND_NOT_FAILED`.
      operationId: openRefundSettle
      parameters:
      - in: path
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
      summary: Record that staff have paid a refund in another way
      tags:
      - OpenRefund
      x-problem-codes:
      - 403 OWN_ORDER
      - 404 REFUND_NOT_FOUND
      - 409 REFUND_NOT_FAILED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/payments/second-payments:
    get:
      description: |-
        `state` is `REFUNDING`, `REFUNDED`, or `FAILED` if staff have to refund the charge at the provider.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: secondPaymentList
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfSecondPayment"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the online charges of orders that were paid at pick-up or by transfer
      tags:
      - SecondPayment
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/payments/statement:
    get:
      description: |-
        The workbook covers at most a year. It lists each payment, refund, refund that staff paid, and chargeback on the day that its money moved, with net, VAT, gross, the country of the delivery address and the payment method. It also has their sums, their lines, and the money that staff have recorded. A paid order whose country or rate has changed has a reversal and a rebooking on that day.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: statementStatement
      parameters:
      - in: query
        name: from
        required: true
        schema:
          type: string
          format: date
      - in: query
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
      summary: Download the statement of payments and refunds
      tags:
      - Statement
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/pickups:
    get:
      description: |-
        These orders are `READY`, or are paid at pick-up. The answer is 429 after 60 codes in 10 minutes.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: fulfilmentUnder
      parameters:
      - in: query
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
      summary: Find the orders that wait under a pick-up code
      tags:
      - Fulfilment
      x-roles:
      - CELLAR
      - ADMIN
  /api/price-changes:
    get:
      description: |-
        The list has the changes that were applied in the last 365 days, the latest first. It has no previews.

        **Roles:** `ADMIN`.
      operationId: priceChangeList
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfPriceChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the changes of many prices
      tags:
      - PriceChange
      x-roles:
      - ADMIN
    post:
      description: |-
        The call stores the old and the new price of up to 6,000 wines, in any status, and changes none of them. The preview is kept for 7 days.

        - The `rule` has either `percent` or `amount`, which is negative to lower prices. Amounts are in minor units.
        - A case changes by `amount` for each of its bottles, unless `perBottle` is false.
        - Each new price is rounded to the nearest multiple of `roundTo`, plus `ending`: 100 and 90 give prices such as 24.90. By default they are 1 and 0. Rounding never moves a price in the other direction than the rule.

        `changed` counts the prices that would change, and `leftOut` the other wines.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: priceChangePreview
      parameters:
      - description: A repeated request with the same key has no second effect.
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
      summary: Preview a change of many prices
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
        `createdBy`, `appliedBy` and `undoneBy` name the members of staff. Of the `changed` prices, `undone` have their former value again, and `kept` could not get it.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRICE_CHANGE_NOT_FOUND`.
      operationId: priceChangeOne
      parameters:
      - in: path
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
      summary: Get a change of many prices
      tags:
      - PriceChange
      x-problem-codes:
      - 404 PRICE_CHANGE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/price-changes/{id}/application:
    post:
      description: |-
        Each wine that still has the price and the size of the preview gets its new price, all at the same moment. A repeated call changes nothing, even after an undo.

        The prices take effect like that of `PATCH /api/products/{id}`. Orders and open sale events keep their prices, and a cut is shown with `priceBefore`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRICE_CHANGE_NOT_FOUND`.
      operationId: priceChangeApply
      parameters:
      - in: path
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
      summary: Apply the prices of a preview
      tags:
      - PriceChange
      x-problem-codes:
      - 404 PRICE_CHANGE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/price-changes/{id}/lines:
    get:
      description: |-
        The wines that were kept or left out come first, and then the largest changes in percent. `currentPrice` and `status` are absent if the wine was deleted. `inSale` says that a planned or open sale event has the wine. The `outcome` is one of these:

        - `PLANNED`, `APPLIED` and `UNDONE`: the wine follows the change.
        - `UNCHANGED`: the change is too small for its rounding.
        - `TOO_LOW` and `TOO_HIGH`: the price would be zero or less, or more than a wine can cost.
        - `CHANGED_MEANWHILE`: the wine got another price or size, or was deleted, after the preview. The change has left it out.
        - `KEPT`: the same happened after the change, so the undo has left it out.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRICE_CHANGE_NOT_FOUND`.
      operationId: priceChangeLines
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfPriceChangeLine"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the old and new prices of a change
      tags:
      - PriceChange
      x-problem-codes:
      - 404 PRICE_CHANGE_NOT_FOUND
      x-roles:
      - ADMIN
  /api/price-changes/{id}/reversal:
    post:
      description: |-
        Each wine that still has the price that the change gave it, and the same size, gets its former price. The others are `KEPT`, and a further call tries only these again. The undone prices still count for `priceBefore`, because customers could buy at them.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRICE_CHANGE_NOT_FOUND`; 409 `PRICE_CHANGE_NOT_APPLIED`.
      operationId: priceChangeUndo
      parameters:
      - in: path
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
      summary: Undo a change of many prices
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
        `country` is a country's name in English, Korean or French, or its ISO code. `region` and `grape` can be in these languages too; a region also matches the regions within it, and a grape also matches its synonyms. `producer` is a wine's `producer` or `producerKo`. `vintage` is a year, or `NV`. `status` lists statuses with commas, and is `PUBLISHED` by default; only staff find wines in another status. `variantsOf` is the id of a wine, and finds its other sizes and vintages: the wines with the same producer, name, type and region.

        `sort` is `name`, `nameKo`, `price`, `vintage`, `newest`, `featured` (featured wines first, then the newest) or `available` (fewest first). Put `-` before it or `,desc` after it to reverse the order. Without `sort`, the best match comes first.

        Each word of `q` has to match a wine's name, producer, region, country, type, grapes, vintage, food pairings or critics, in English, Korean or French. If no wine matches, descriptions and tasting notes are searched too. Accents, capitals, punctuation, spaces and different Korean spellings of one sound (샤또, 샤토) make no difference. A wine is also found by the larger regions that contain its own (Pauillac by `bordeaux`), by the synonyms of its grapes (Shiraz by `syrah`), and by usual abbreviations such as `cab sav`, `CdP`, `NZ`, `St` and `GSM`. These phrases in `q` are filters:

        - A price: `under 30`, `up to €29.99`, `over 50k`, `between 20 and 50`, `5만원 이하`, `3만원대`, `3~5만원`. An amount is in the major unit of the shop's currency, whichever currency it names. A bare number from 1900 to 2099 is a year.
        - A size: `1.5L`, `375ml`, `75cl`, `6x750ml`.
        - A blend of several years: `NV`, `non-vintage`, `논빈티지`.
        - At least this score out of 100: `95+`, `95 points`, `95점 이상`.

        The field `match` of the page says how the wines were found:

        - `EXACT`: the wines match as described above, or nothing was found.
        - `NEAR`: no wine has the words as typed. These wines match with one wrong letter in a word, or two in a long word. Numbers have to match exactly.
        - `PARTIAL`: no wine has all the words, and these wines have the rarest of them. This needs `partial=true`.

        For staff, `q` also finds the wines with that `sku` or `barcode`, which come first. If no wine has the words, it finds those whose `sku` contains `q`. With `Accept: text/csv`, staff get a file of all wines.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: productSearch
      parameters:
      - in: query
        name: q
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - in: query
        name: partial
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: country
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - in: query
        name: region
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - in: query
        name: grape
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 130
          minLength: 0
      - in: query
        name: producer
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - in: query
        name: vintage
        required: false
        schema:
          type:
          - string
          - "null"
          pattern: "^(?:\\d{4}|NV)$"
      - in: query
        name: bottleMl
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      - in: query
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
      - in: query
        name: minPrice
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 0
      - in: query
        name: maxPrice
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 0
      - in: query
        name: available
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: forSale
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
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
      - in: query
        name: featured
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: variantsOf
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - in: query
        name: sort
        required: false
        schema:
          type:
          - string
          - "null"
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/FoundProducts"
          description: The answer is a file instead if `Accept` is text/csv.
        default:
          $ref: "#/components/responses/Problem"
      security:
      - {}
      - token: []
      summary: Search the wines
      tags:
      - Product
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
    patch:
      description: |-
        `change` is a body of `PATCH /api/products/{id}`, and applies to at most 200 wines. If one of them is unknown or cannot be changed, no wine changes. Searches with `q` use changed texts after some seconds.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `PRODUCT_OFFERED_OR_ORDERED`.
      operationId: productChangeAll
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
      summary: Make the same change to many wines
      tags:
      - Product
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 PRODUCT_OFFERED_OR_ORDERED
      x-roles:
      - ADMIN
    post:
      description: |-
        With `forSale: false`, the wine takes no orders yet. By default `status` is `PUBLISHED`, and `featured` is false.

        - `price` and the stock refer to a pack of `packSize` bottles (1 by default), each of `bottleMl` millilitres (750 by default). `nonVintage` marks a blend of several years.
        - `sku` is the merchant's own number, and must be unique. `lwin` has 7, 11, 16 or 18 digits, which must agree with the wine's other fields. `barcode` has 8, 12, 13 or 14 digits with a right check digit, and several wines may have the same one.
        - `abv`, `region` and `grapes` are optional. A wine without them has `null`, `""` and `[]`.
        - `country`, `region` (with commas between its parts), `grapes` and up to 20 foods in `pairings` can be entered in either language. `nameKo`, `producerKo`, `descriptionKo` and the other fields that end in `Ko` are optional Korean texts.
        - `tastingNote` says how the wine looks, smells and tastes. `scores` has up to 10 scores, whose `outOf` is 100 by default.
        - `allergens` and `ingredients` are optional texts. `energyKj`, `energyKcal`, `carbohydrate` and `sugars` are per 100 ml, the last two in grams.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: productAdd
      parameters:
      - description: A repeated request with the same key has no second effect.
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
      summary: Add a wine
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
        Only published wines count.

        **Roles:** none; the call needs no token.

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
      summary: List the countries that the shop has wines from
      tags:
      - Term
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/products/facets:
    get:
      description: |-
        The call takes the filters of `GET /api/products`, and `of` names the filter whose choices are wanted. `wines` is the number of wines that the search finds if that filter is set to `en` or `ko`; choices without wines are left out. `find` keeps the choices that have this text in a name. `content` has the first `size` of them (20 by default, at most 100). Vintages are sorted with the youngest first, sizes with the smallest first, and all other choices with the most wines first.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: termFacet
      parameters:
      - in: query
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
      - in: query
        name: find
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - in: query
        name: size
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: q
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - in: query
        name: partial
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: country
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - in: query
        name: region
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - in: query
        name: grape
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 130
          minLength: 0
      - in: query
        name: producer
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - in: query
        name: vintage
        required: false
        schema:
          type:
          - string
          - "null"
          pattern: "^(?:\\d{4}|NV)$"
      - in: query
        name: bottleMl
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      - in: query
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
      - in: query
        name: minPrice
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 0
      - in: query
        name: maxPrice
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          minimum: 0
      - in: query
        name: available
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: forSale
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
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
      - in: query
        name: featured
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: variantsOf
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - in: query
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
      summary: "List the choices of a filter, with the numbers of their wines"
      tags:
      - Term
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/products/imports:
    post:
      description: |-
        The body is a file like that of `GET /api/products` with `Accept: text/csv`. This call is one transaction, so send thousands of changes to `POST /api/products/imports/jobs`. If any row is invalid, no row is stored, and the answer is 400 with the `row` and `field` of each error. `dryRun=true` stores nothing.

        The columns are recognised by their titles, and the values are read as `POST /api/products/imports/preview` describes. Prices are also in minor units if their column has only digits. Names are taken as they are, and missing values are not filled in, so a new wine needs its `producer` and `initialStock`. Pairings and scores have semicolons between them: `James Suckling 95; Jancis Robinson 17.5/20`.

        A row changes the wine that has its `id` or, failing that, its `sku`. Otherwise it changes the wine that has its barcode, its LWIN or its name and producer, together with the same vintage, bottle size and pack size. A row that matches no wine creates one. In a row without `id`, empty cells and `initialStock` do not change an existing wine, and an empty `forSale` never does. A row is invalid if it would turn a wine into another one, by changing its vintage, bottle size or pack size, or both its name and its producer. Only a row with the `id` of a wine that is neither offered nor ordered may do that.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `IMPORT_RUNNING`, `PRODUCT_OFFERED_OR_ORDERED`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: productFileUpload
      parameters:
      - in: query
        name: dryRun
        required: false
        schema:
          type: boolean
          default: false
      - description: A repeated request with the same key has no second effect.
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
      summary: Import a file of wines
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
        The call changes nothing, and answers how the file would be read. It lists all fields that a list of wines can have.

        **Roles:** `ADMIN`.
      operationId: importColumns
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Show the columns of a list of wines
      tags:
      - Import
      x-roles:
      - ADMIN
  /api/products/imports/drafts:
    get:
      description: |-
        An import with `guided=true` keeps a row that lacks something as a draft. It is not a wine until it is complete, so no other call finds it. Its `remarks` with `fault` name the fields that it lacks. The answer has the first 10,000 drafts.

        **Roles:** `ADMIN`.
      operationId: importDraftAll
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportDrafts"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the incomplete drafts of imports
      tags:
      - ImportDraft
      x-roles:
      - ADMIN
  /api/products/imports/drafts/completion:
    post:
      description: |-
        Each of up to 200 drafts gets those of the values that it lacks, and keeps what its file has stated. `price` is in minor units. A draft that then lacks nothing becomes a wine with the same id. That wine has the status `DRAFT`, unless `publish` is true and its file does not hide it. Unknown ids are left out, so the call can be repeated.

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
      summary: Complete drafts of imports
      tags:
      - ImportDraft
      x-problem-codes:
      - 409 IMPORT_RUNNING
      x-roles:
      - ADMIN
  /api/products/imports/drafts/deletion:
    post:
      description: |-
        The call deletes up to 200 incomplete drafts. Unknown ids are left out.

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
      summary: Discard drafts of imports
      tags:
      - ImportDraft
      x-roles:
      - ADMIN
  /api/products/imports/jobs:
    get:
      description: |-
        The answer has the latest ten imports, newest first.

        **Roles:** `ADMIN`.
      operationId: importAll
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
      summary: List the latest imports of wines
      tags:
      - Import
      x-roles:
      - ADMIN
    post:
      description: |-
        The call takes the file and the parameters of `POST /api/products/imports/preview`. The rows without faults are stored in the background, and only one import runs at a time. With `asDrafts=true`, the new wines that would be published are held back as drafts, which `drafts` counts.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `IMPORT_RUNNING`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: importStart
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      - in: query
        name: producer
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - in: query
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
      - in: query
        name: country
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - in: query
        name: bottleMl
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 30000
          minimum: 20
      - in: query
        name: price
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          maximum: 1000000000
          minimum: 1
      - in: query
        name: initialStock
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 1000000
          minimum: 0
      - in: query
        name: forSale
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: priceFactor
        required: false
        schema:
          type:
          - number
          - "null"
          minimum: 0.0000010
      - in: query
        name: answers
        required: false
        schema:
          type: string
          default: ""
      - in: query
        name: asDrafts
        required: false
        schema:
          type: boolean
          default: false
      - in: query
        name: guided
        required: false
        schema:
          type: boolean
          default: false
      - description: A repeated request with the same key has no second effect.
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
      summary: Start the import of a list of wines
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
        `status` is `RUNNING`, `DONE` or `CANCELLED`, unless the import is being published or has been undone. `waiting` counts the rows that are not stored yet, and `endedAt` is absent while work goes on.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importOne
      parameters:
      - in: path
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
      summary: Get the progress of an import of wines
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/cancellation:
    post:
      description: |-
        The rows that the import has already stored are kept. An import that has ended does not change. The call also stops a publication or a reversal.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importCancel
      parameters:
      - in: path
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
      summary: Stop an import of wines
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/kept-wines:
    get:
      description: |-
        `fields` are those that were not undone, and are empty for a new wine.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importKept
      parameters:
      - in: path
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
      summary: List the wines of an import that could not be undone
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/photos:
    get:
      description: |-
        The field `photos` of a list has the addresses of up to 8 photos for each wine. They are downloaded when the import has stored its wines, and are added after the wine's other photos. An address that an earlier import has downloaded or is downloading for the wine does not count. A wine with a photo that staff have uploaded gets none, and its addresses are `skipped`. A later import tries the `failed` ones again. These are the reasons:

        - `NOT_AN_ADDRESS`, `ADDRESS_NOT_ALLOWED`: the text is no address on the web, or the address or its redirect is not a public one with HTTPS.
        - `UNREACHABLE`, `TIMED_OUT`: the host did not answer, or not completely within 20 seconds. There were four attempts.
        - `REFUSED`: the host answered with `httpStatus`. The statuses 408, 429 and 5xx get four attempts.
        - `TOO_LARGE`, `UNREADABLE`: the file has more than 8 MB, or is not a JPEG or PNG file of at most 17 million pixels.
        - `TOO_MANY_PHOTOS`: the wine has no room for this photo and the following ones.
        - `INTERRUPTED`: the shop was stopped or has failed during the last attempt.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importPhotoProgress
      parameters:
      - in: path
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
      summary: Get the progress of the photos of an import
      tags:
      - ImportPhoto
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/publication:
    post:
      description: |-
        The import is `PUBLISHING` until its drafts are published. An undone import does not change. The answer is `IMPORT_RUNNING` during other work on any import.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `IMPORT_RUNNING`.
      operationId: importPublish
      parameters:
      - in: path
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
      summary: Publish the wines that an import has held back as drafts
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
        A row with a fault is left out, unless it is `incomplete`. These codes are faults:

        - `MISSING`, `INVALID`: the cell is empty or not allowed. `message` says what is allowed.
        - `OTHER_CURRENCY`: the price names another currency, or has decimals in a currency without any, and there is no `priceFactor`.
        - `OPEN_QUESTION`: the cell has no certain reading, and its question has no answer.
        - `SKIPPED`: a word of the row has the answer `SKIP`, as those for beer and spirits have by default.
        - `LOST_LETTERS`: the cell has the replacement character U+FFFD.
        - `UNKNOWN_ID`, `AMBIGUOUS`, `DUPLICATE`: no wine has the id, several wines match, or an earlier row, whose number is in `value`, describes the same wine.
        - `OTHER_WINE`, `WINE_IN_USE`: the row would turn a wine into another one. In a row without an id, another name, producer or type is enough for that.
        - `CHANGED_MEANWHILE`: the wine was deleted, or its `sku` was taken, while the job ran.

        A row with only warnings is imported. These codes are warnings:

        - `UNLIKELY`, `UNKNOWN_COUNTRY`, `EXTRA_CELLS`: the row is imported as it is written.
        - `CHECK_DIGIT`: the barcode is imported, but its check digit is wrong.
        - `CONTRADICTED`: the name or another cell states another value. A variant counts before a column, and a column before the name.
        - `INFERRED`: no cell states the field, and `value` is assumed.
        - `IGNORED`: the wine is imported without the value, such as an unreadable barcode or a negative stock.
        - `NO_PRODUCER`: the name is also taken as the producer.
        - `NEW_NUMBER`: the row is another vintage or size of the wine that already has its `sku`. It is added as a new wine, whose `sku` is given in `value`.
        - `STOCK_KEPT`: the shop already has the wine, so the row's quantity does not change its stock.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: importRemarks
      parameters:
      - in: path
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
      summary: List the rows of an import that have faults or warnings
      tags:
      - Import
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/products/imports/jobs/{id}/reversal:
    post:
      description: |-
        The import is `UNDOING` and then `UNDONE`. Its new wines are deleted, and each field that it has changed gets its former value, unless it was changed again since. `undone` counts the wines that are undone completely, and `kept` the others. A repeated call checks only the kept ones again. The answer is `IMPORT_RUNNING` during other work on any import.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `IMPORT_RUNNING`.
      operationId: importUndo
      parameters:
      - in: path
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
      summary: Undo an import of wines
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
        The call changes nothing. `withoutSize` counts the new wines for which 750 ml is assumed. `examples` has the first 100 new wines and the first 1,000 changed ones.

        The body is a file. Its fields are the columns of the shop's own file, with `shopId` for `id`, and some that only complete another field, such as `subregion`. It needs a column for `name`, `shopId`, `sku`, `barcode` or `lwin`. Without `columns`, they are recognised by their titles. Each attribute of a WooCommerce export gets a column after the file's last, and a field such as `price1500` gives a wine of that size. `docs/merchant/wines.md` says how values are read, and how a row is matched to a wine.

        The parameters `producer`, `type`, `country`, `bottleMl`, `price` (in minor units), `initialStock` and `forSale` give a value to the new wines whose row has none. `priceFactor` multiplies the file's prices. Unknown parameters are refused. Prices in a file are in major units: `22.99`. They are in minor units if their column has exactly the title `price` and the file has the shop's ids or the column `nonVintage`, as the shop's own file does.

        Each column has one of the `readings`, with numbers as the shop's own file has them. A question without `answer` is open, and its `rows` are left out. A field lists at most 150 questions, the open ones first. The parameter `answers=id:value,id:value` answers questions or changes their answers, and a job remembers them for files with the same titles. An answer that is not among the `options` gets 400. These are the kinds of question:

        - `DECIMAL_MARK`: `POINT` or `COMMA`.
        - `UNIT`: `ML`, `CL` or `L` for sizes, `MAJOR` or `MINOR` for prices, and `PERCENT` or `FRACTION` for alcohol.
        - `PRICE_PER`: `CASE` sells the case that a row names at the row's price, and `BOTTLE` sells single bottles at that price.
        - `WORD`: a value of the field, `NONE` if the `word` says nothing about it, or `SKIP` to leave its rows out.

        With `guided=true`, as the console sends it, a new wine that lacks something is kept as a draft (`GET /api/products/imports/drafts`), which `incomplete` counts. An optional cell that cannot be read is ignored with a warning, and a producer loses the region behind its name. These questions are asked, too:

        - `PRICE_PER` for every file with prices. Its further answer `ALWAYS_CASE` means that each row is a case, and `CASE_SIZE` then asks for the bottles in the cases whose rows do not state them.
        - `VAT`: `INCLUDED`, or `EXCLUDED` to add the shop's rate if it has one.
        - `WORD` for the field `heading`, about each row with a single text: a type, `COUNTRY`, `REGION` or `PRODUCER` for the rows below it, or `WINE` if it is no heading. `HEADINGS` answers this for all headings that are not understood.

        `GET /api/products/imports/jobs/{id}/remarks` explains the remarks.

        **Roles:** `ADMIN`.
      operationId: importPreview
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      - in: query
        name: producer
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 200
          minLength: 0
      - in: query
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
      - in: query
        name: country
        required: false
        schema:
          type:
          - string
          - "null"
          maxLength: 100
          minLength: 0
      - in: query
        name: bottleMl
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 30000
          minimum: 20
      - in: query
        name: price
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
          maximum: 1000000000
          minimum: 1
      - in: query
        name: initialStock
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 1000000
          minimum: 0
      - in: query
        name: forSale
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: priceFactor
        required: false
        schema:
          type:
          - number
          - "null"
          minimum: 0.0000010
      - in: query
        name: answers
        required: false
        schema:
          type: string
          default: ""
      - in: query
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
      summary: Show what the import of a list of wines would do
      tags:
      - Import
      x-roles:
      - ADMIN
  /api/products/shortages:
    get:
      description: |-
        These are the wines of which the point of sale has sold paid bottles, each with its newest 1,000 paid orders that are still in the shop. An order that lacks bottles has the `hold` `SHORT`, so packing, shipping and handing over get `ORDER_ON_HOLD`. The shortage falls when bottles come in, or when any of these orders gives some up.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.
      operationId: shortageShortages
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
      summary: List the wines of which paid orders are short
      tags:
      - Shortage
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/products/sku-lookups:
    post:
      description: |-
        The answer has those of the requested wines that have an SKU. A request can name at most 1,000 wines.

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
      summary: Look up the merchant's own numbers of wines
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
        A point of sale reports up to 200 lines, as `docs/integrations.md` describes. The `kind` `DIFFERENCES` needs a `reference`, and `COUNT` needs an `at` that is not in the future. `taking` says where the units of a decrease come from. A count gets 503 while order-service does not answer.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: stockUpdateLines
      parameters:
      - in: query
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
      summary: "Record sales at the point of sale, other differences, or a count of\
        \ the stock"
      tags:
      - StockUpdate
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/stock-updates/files:
    post:
      description: |-
        This works like `POST /api/products/stock-updates`, but the lines come from a file, which `docs/integrations.md` describes. `kind` can also be `SALES`.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: stockUpdateFile
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
        in: query
        name: columns
        required: false
        schema:
          type:
          - string
          - "null"
      - in: query
        name: kind
        required: true
        schema:
          type: string
          enum:
          - SALES
          - DIFFERENCES
          - COUNT
      - in: query
        name: at
        required: false
        schema:
          type: string
          format: date-time
      - in: query
        name: reference
        required: false
        schema:
          type: string
      - in: query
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
      summary: "Record the sales, the differences or the count of a stock file"
      tags:
      - StockUpdate
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/stock-updates/files/columns:
    post:
      description: |-
        The call changes nothing, and answers how the file would be read.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: stockUpdateColumns
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Show the columns of a stock file
      tags:
      - StockUpdate
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/stock/unclaimed:
    get:
      description: |-
        For up to 100 wines, the answer has the units that a new order could have if the wine were for sale. Unknown ids are left out.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: productUnclaimed
      parameters:
      - in: query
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
      summary: "Count the free units of wines, also of those that are not for sale"
      tags:
      - Product
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/suggestions:
    get:
      description: |-
        `terms` has up to 3 grapes, regions, countries and foods of the shop's wines that begin with `q`, and `wines` has the 5 best matches.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: termSuggestions
      parameters:
      - in: query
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
      summary: Suggest terms and wines for the beginning of a search
      tags:
      - Term
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/products/terms:
    get:
      description: |-
        The lists include the merchant's own terms.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: termTerms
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
      summary: "List the translated countries, regions, grapes, foods and critics"
      tags:
      - Term
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
  /api/products/terms/missing:
    get:
      description: |-
        The most frequent name comes first.

        **Roles:** `ADMIN`.
      operationId: ownTermMissing
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfMissingTerm"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the names in wines that are not translated
      tags:
      - OwnTerm
      x-roles:
      - ADMIN
  /api/products/terms/own:
    get:
      description: |-
        These terms add to the built-in ones, or replace them.

        **Roles:** `ADMIN`.
      operationId: ownTermList
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfOwnTerm"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the merchant's own terms
      tags:
      - OwnTerm
      x-roles:
      - ADMIN
    put:
      description: |-
        The term replaces any term, whether the merchant's or built in, that has the same kind and English name. `others` are further spellings. `under` names a listed term: the larger region, the kind of food, or the usual name of the same grape or critic. The answer is 400 if `en` or `ko` is the name of another term. Wines and filters use the term within a second, and searches with `q` use it after some seconds.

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
      summary: "Add a term, or change its translation"
      tags:
      - OwnTerm
      x-roles:
      - ADMIN
  /api/products/terms/own/{id}:
    delete:
      description: |-
        The call can be repeated.

        **Roles:** `ADMIN`.
      operationId: ownTermDelete
      parameters:
      - in: path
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
      summary: Delete one of the merchant's own terms
      tags:
      - OwnTerm
      x-roles:
      - ADMIN
  /api/products/{id}:
    delete:
      description: |-
        The wine is deleted with its stock and ledger. It must not be in a sale event, and `PRODUCT_AT_FACTORY` means that it was requested from the supplier or delivered by it.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `PRODUCT_AT_FACTORY`, `PRODUCT_IN_EVENT`, `PRODUCT_ORDERED`.
      operationId: productDelete
      parameters:
      - in: path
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
      summary: Delete a wine that was never ordered
      tags:
      - Product
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 PRODUCT_AT_FACTORY
      - 409 PRODUCT_IN_EVENT
      - 409 PRODUCT_ORDERED
      x-roles:
      - ADMIN
    get:
      description: |-
        A draft is not found, unless staff ask, or it is or was in a sale event, or is in an open or paid order. A wine that is not published is left out of lists, choices, suggestions and countries, and is treated like one that is off sale: it has `forSale: false` and `available: 0`. The `forSale` that was last sent applies again when it is published.

        - `price` and the stock refer to a pack of `packSize` bottles, each of `bottleMl` millilitres.
        - While a wine has backorders, `available` counts only the bottles that were free when the first of them was placed. Bottles that become free later go to the backorders.
        - For 20 days after a price cut, `priceBefore` is the lowest price of the 20 days before the cut. It is null unless at least one of the prices in those 20 days applied for a whole day while the wine was on sale.
        - `title` names a wine wherever the shop shows it: producer, name, vintage, and the size unless that is one bottle of 750 ml. Words that producer and name share are not repeated. `titleKo` is the same for Korean readers. Both follow from the other fields, and cannot be set.
        - `country`, `region` and `grapes` are returned as they were entered. `localized.en` and `localized.ko` have their translations, the translated `pairings`, and in `critics` the name of each score's critic. A name that is not among the terms is not translated.
        - A shop with a further language has the same fields for it, such as `nameJa`, `titleJa`, `localized.ja`, and `ja` in terms and choices. The lines of its orders have `nameJa`, too, if the wine is translated.

        `POST /api/products` describes the other fields.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `PRODUCT_NOT_FOUND`.
      operationId: productOne
      parameters:
      - in: path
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
      summary: Get a wine
      tags:
      - Product
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      - 404 PRODUCT_NOT_FOUND
    patch:
      description: |-
        Fields that are left out keep their values, and a list is replaced as a whole. `null`, `""` and `[]` remove `abv`, `region` and `grapes`, and `priceBefore: null` ends the display of a price cut. A new barcode needs a right check digit.

        With `forSale: false`, new orders are refused at once, except those of sale events. Existing orders continue, and `openOrders` has the ids of those that are unpaid, backordered or not yet sent.

        While the wine is in a sale event or in an order, even one that was sent, a change of its vintage, `bottleMl` or `packSize` gets `PRODUCT_OFFERED_OR_ORDERED` with those `fields`. A missing year can always be entered.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `PRODUCT_OFFERED_OR_ORDERED`.
      operationId: productChange
      parameters:
      - in: path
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
      summary: Change a wine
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
        A negative quantity writes bottles off. If fewer bottles than that are free, the answer is `STOCK_HELD` with `onHand`, `held` and the ids of the `orders` that hold them. Bottles of an open sale event are written off with `POST /api/events/{id}/write-offs`.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `REQUEST_IN_PROGRESS`, `STOCK_HELD`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: stockCorrect
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - description: A repeated request with the same key has no second effect.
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
      summary: Correct the stock of a wine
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
        The newest movement of the inventory comes first. `recordedBy` names the member of staff or the API key that entered it.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`.
      operationId: stockMovements
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfMovementView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the stock movements of a wine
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
        The second of the wine's `photos` takes its place.

        **Roles:** `ADMIN`.
      operationId: photoRemove
      parameters:
      - in: path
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
      summary: Remove the first photo of a wine
      tags:
      - Photo
      x-roles:
      - ADMIN
    put:
      description: |-
        The body is a JPEG or PNG file of at most 4 million pixels. It is published without its metadata at the address in the wine's `photo`. Each new photo gets a new address.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 422 `UNREADABLE_PHOTO`.
      operationId: photoReplace
      parameters:
      - in: path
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
      summary: Upload or replace the first photo of a wine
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
        The call can be repeated.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`.
      operationId: photoRemoveOne
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: path
        name: hash
        required: true
        schema:
          type: string
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Remove a photo of a wine
      tags:
      - Photo
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      x-roles:
      - ADMIN
    get:
      description: |-
        A wine's `photo` and `photos` have these addresses. Each new photo gets a new address, so the answer can be cached.

        **Roles:** none; the call needs no token.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 404 `NOT_FOUND`.
      operationId: photoOne
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: path
        name: hash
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
      summary: Get a photo of a wine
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
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: path
        name: hash
        required: true
        schema:
          type: string
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Make a photo the first one of its wine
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
        The body is a JPEG or PNG file of at most 4 million pixels. It is added at the end of the wine's `photos`, unless the wine has it already. A wine can have 8 photos.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `TOO_MANY_PHOTOS`; 422 `UNREADABLE_PHOTO`.
      operationId: photoAdd
      parameters:
      - in: path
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
      summary: Add a photo to those of a wine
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
        Sending the same `reference` again changes nothing. With `eventId`, the units are kept for that event until it ends, and do not go to the wine's backorders. The event has to be planned or open for this wine, and sells units beyond its `quantity` only after that quantity has been raised.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`; 409 `EVENT_NOT_PLANNED`.
      operationId: stockReceive
      parameters:
      - in: path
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
      summary: Receive bottles into the stock
      tags:
      - Stock
      x-problem-codes:
      - 404 PRODUCT_NOT_FOUND
      - 409 EVENT_NOT_PLANNED
      x-roles:
      - CELLAR
      - ADMIN
  /api/products/{id}/restock-subscription:
    delete:
      description: |-
        The call can be repeated.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: restockSubscriptionUnsubscribe
      parameters:
      - in: path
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
      summary: End the restock notice for a wine
      tags:
      - RestockSubscription
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      x-roles:
      - CUSTOMER
    get:
      description: |-
        `subscribed` is false once the notice has ended.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`.
      operationId: restockSubscriptionFind
      parameters:
      - in: path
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
      summary: Find out whether the customer has a restock notice for a wine
      tags:
      - RestockSubscription
      x-problem-codes:
      - 403 ADULT_CHECK_REQUIRED
      x-roles:
      - CUSTOMER
    put:
      description: |-
        The customer gets a mail each time the wine becomes available again. The notice ends when the customer orders the wine, after 3 mails, or with `DELETE`. A customer can have 1,000 notices. The call can be repeated.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `ADULT_CHECK_REQUIRED`; 409 `TOO_MANY_SUBSCRIPTIONS`.
      operationId: restockSubscriptionSubscribe
      parameters:
      - in: path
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
      summary: Ask for a mail when a wine is back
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
        `allotted` is the part of `held` that planned and open sale events still have to sell.

        **Roles:** `CELLAR`, `ADMIN`.

        **Problem codes:** 404 `PRODUCT_NOT_FOUND`.
      operationId: stockStock
      parameters:
      - in: path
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
      summary: Get the stock of a wine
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
        The next release comes first.

        **Roles:** `CUSTOMER`.
      operationId: releaseReminderAll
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
      summary: List the releases that the customer will be reminded of
      tags:
      - ReleaseReminder
      x-roles:
      - CUSTOMER
  /api/replenishments:
    get:
      description: |-
        The newest request comes first. `attempts` counts the calls that were made to the supplier.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: replenishmentList
      parameters:
      - in: query
        name: status
        required: false
        schema:
          type: string
          enum:
          - OPEN
          - ORDERED
          - FULFILLED
          - FAILED
      - in: query
        name: productId
        required: false
        schema:
          type: string
          format: uuid
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfReplenishment"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the requests to the supplier
      tags:
      - Replenishment
      x-roles:
      - CELLAR
      - ADMIN
  /api/reports/sales:
    get:
      description: |-
        All figures count as the payment statement does. The period is at most a year. `eventId` keeps only the orders of a release or an allocation, and then the period may be left out. Each list is cut to the `limit` rows with the highest `gross`. The limit is 100 by default, and at most 10,000. A former customer has no `name`. With the media type of `.xlsx`, the answer is a workbook with all rows.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: salesReportSales
      parameters:
      - in: query
        name: from
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - in: query
        name: until
        required: false
        schema:
          type:
          - string
          - "null"
          format: date
      - in: query
        name: eventId
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - in: query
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
          description: The answer is a file instead if `Accept` is application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.
        default:
          $ref: "#/components/responses/Problem"
      summary: "Report what was sold, by wine, customer, release and day"
      tags:
      - SalesReport
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/reports/vat:
    get:
      description: |-
        The period is at most a year, and usually a quarter. `rates` count money on the day that it moved, as the payment statement does. A pick-up counts for the shop's country, and so does a parcel abroad that has the shop's rate. A row without `vatPercent` has the orders for which no rate was set.

        In `shipments`, `sent` has what was shipped on these days, including replacements. `refunded` has what was refunded on these days after it had been shipped, and is not deducted from `sent`. With the media type of `.xlsx`, the answer is a workbook that also has the litres of each wine.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: vatReportVat
      parameters:
      - in: query
        name: from
        required: true
        schema:
          type: string
          format: date
      - in: query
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
          description: The answer is a file instead if `Accept` is application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.
        default:
          $ref: "#/components/responses/Problem"
      summary: "Report net and VAT by country and rate, and the litres sent to each\
        \ country"
      tags:
      - VatReport
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/restock-subscriptions:
    get:
      description: |-
        The newest notice comes first.

        **Roles:** `CUSTOMER`.
      operationId: restockSubscriptionAll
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
      summary: List the customer's restock notices
      tags:
      - RestockSubscription
      x-roles:
      - CUSTOMER
  /api/restock-subscriptions/unsubscribe:
    get:
      description: |-
        The answer is an HTML page that asks for confirmation. Nothing changes.

        **Roles:** none; the call needs no token.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: unsubscribeAsk
      parameters:
      - in: query
        name: token
        required: false
        schema:
          type: string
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
      summary: Get the page that offers to end a restock notice
      tags:
      - Unsubscribe
      x-problem-codes:
      - 400 INVALID_LINK
    post:
      description: |-
        This is the one-click unsubscribe of RFC 8058, which pages of any origin may send, and which can be repeated. It also prevents new notices for that wine until the customer's next `PUT`. The answer is an HTML page.

        **Roles:** none; the call needs no token.

        **Problem codes:** 400 `INVALID_LINK`.
      operationId: unsubscribeUnsubscribe
      parameters:
      - in: query
        name: token
        required: false
        schema:
          type: string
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
      summary: End a restock notice by the link in its mail
      tags:
      - Unsubscribe
      x-problem-codes:
      - 400 INVALID_LINK
  /api/sagas:
    get:
      description: |-
        The newest saga comes first, and those that ended more than 90 days ago are not listed. `q` is an order's id or its last eight characters, a customer's or a product's id, a coupon code, or a part of a wine's name or of the reason for a cancellation. A line has `left`, its remaining quantity, once some of its bottles were cancelled or refunded.

        **Roles:** `ADMIN`.
      operationId: sagaSearch
      parameters:
      - in: query
        name: state
        required: false
        schema:
          type: string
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
      - in: query
        name: stuck
        required: false
        schema:
          type: boolean
      - in: query
        name: reason
        required: false
        schema:
          type: string
          enum:
          - STOCK_OUT
          - COUPON_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_COUNTER
      - in: query
        name: q
        required: false
        schema:
          type: string
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfSagaView"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Search the sagas
      tags:
      - Saga
      x-roles:
      - ADMIN
  /api/sagas/summary:
    get:
      description: |-
        The sagas that ended are counted for each minute of the last hour.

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
      summary: "Count the open sagas, and those that have just ended"
      tags:
      - Saga
      x-roles:
      - ADMIN
  /api/sagas/{orderId}:
    get:
      description: |-
        The messages of the log follow `docs/asyncapi.yaml`. After 90 days, the log has only the entries of the timeline.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`.
      operationId: sagaFind
      parameters:
      - in: path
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
      summary: "Get the saga of an order, with its log"
      tags:
      - Saga
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      x-roles:
      - ADMIN
  /api/sagas/{orderId}/cancel:
    post:
      description: |-
        The customer gets `message`. `GET /api/sagas/{orderId}/preview` shows the effect beforehand. `WRONG_STATUS` has the saga's `state`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaCancel
      parameters:
      - in: path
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
      summary: Cancel an order at its saga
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
        `GET /api/sagas/{orderId}/preview` shows the effect beforehand. `WRONG_STATUS` has the saga's `state`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaPause
      parameters:
      - in: path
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
        Nothing changes. The answer has the state after `RETRY`, `CANCEL`, `PAUSE` or `RESUME`, the messages that the action `sends`, and the steps that it `undoesThen`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaPreview
      parameters:
      - in: path
        name: orderId
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: action
        required: true
        schema:
          type: string
          enum:
          - RETRY
          - CANCEL
          - PAUSE
          - RESUME
      - in: query
        name: reason
        required: false
        schema:
          type: string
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
      summary: See what an action would do to a saga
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
        `GET /api/sagas/{orderId}/preview` shows the effect beforehand. `WRONG_STATUS` has the saga's `state`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaResume
      parameters:
      - in: path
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
        `GET /api/sagas/{orderId}/preview` shows the effect beforehand. `WRONG_STATUS` has the saga's `state`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `ORDER_NOT_FOUND`; 409 `WRONG_STATUS`.
      operationId: sagaRetry
      parameters:
      - in: path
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
      summary: Send the pending command of a saga again
      tags:
      - Saga
      x-problem-codes:
      - 404 ORDER_NOT_FOUND
      - 409 WRONG_STATUS
      x-roles:
      - ADMIN
  /api/ses/notifications:
    post:
      description: |-
        The request has no token. Amazon SNS has to have signed the message within the last two hours, for one of the topics in `winemall.mail.feedback.topics`. A permanent bounce or a complaint suppresses the address. A refused message changes nothing. After a 503, SNS delivers it again.

        **Roles:** none; the call needs no token.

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
      summary: Receive Amazon's signed report of a bounce or a complaint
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
        The login ends, and its cookies are removed.

        **Roles:** none; the call needs no token.
      operationId: sessionLogout
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Log a browser out
      tags:
      - Session
    post:
      description: |-
        This works like `POST /api/auth/login`, but keeps the tokens in cookies. A new login ends the one that the browser had before.

        **Roles:** none; the call needs no token.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `CODE_REQUIRED`, `WRONG_SECOND_FACTOR`; 403 `ACCOUNT_BLOCKED`; 429 `LOGIN_LOCKED`.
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
      summary: Log a browser in with a password
      tags:
      - Session
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 CODE_REQUIRED
      - 401 WRONG_SECOND_FACTOR
      - 403 ACCOUNT_BLOCKED
      - 429 LOGIN_LOCKED
  /api/session/link:
    post:
      description: |-
        This is for the browser that `POST /api/session/providers/{id}/code` did not log in. It sends the address and the password of the existing account, and is then logged in to it.

        **Roles:** none; the call needs no token.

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
      summary: Link a provider's login to an existing account
      tags:
      - Provider
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 PROVIDER_LOGIN_FAILED
      - 403 ACCOUNT_BLOCKED
      - 403 PASSWORD_REQUIRED
      - 429 LOGIN_LOCKED
  /api/session/passkey:
    post:
      description: |-
        A passkey is a discoverable credential of WebAuthn, whose device has to verify its user. It needs neither a password nor a code. The answer has the cookies of a login. Send the `challenge` as it was given, and all other bytes in base64url without padding.

        **Roles:** none; the call needs no token.

        **Problem codes:** 401 `PASSKEY_REFUSED`, `PASSKEY_UNKNOWN`; 403 `ACCOUNT_BLOCKED`.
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
      summary: Log a browser in with a passkey
      tags:
      - Passkey
      x-problem-codes:
      - 401 PASSKEY_REFUSED
      - 401 PASSKEY_UNKNOWN
      - 403 ACCOUNT_BLOCKED
  /api/session/passkey/challenge:
    post:
      description: |-
        The answer is for `navigator.credentials.get`. Give the UTF-8 bytes of `challenge` to the device, and send the text back with its answer. A challenge counts once, within 10 minutes.

        **Roles:** none; the call needs no token.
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
      summary: Begin a login with a passkey
      tags:
      - Passkey
  /api/session/providers/{id}:
    post:
      description: |-
        Send the browser to `url`, the provider's page, which sends it back to `/login/{id}?code=&state=`.

        **Roles:** none; the call needs no token.

        **Problem codes:** 404 `NOT_FOUND`; 503 `PROVIDER_UNAVAILABLE`.
      operationId: providerBeginAtProvider
      parameters:
      - in: path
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
      summary: Begin a login at a provider
      tags:
      - Provider
      x-problem-codes:
      - 404 NOT_FOUND
      - 503 PROVIDER_UNAVAILABLE
  /api/session/providers/{id}/code:
    post:
      description: |-
        The browser that began the login can call this once, within 10 minutes. The outcome `LOGGED_IN` comes with the cookies. `ADDRESS_KNOWN` means that an account has this address, or that a new password has removed the account's link to the provider. Otherwise the outcome is `UNKNOWN`. Staff and members with a second factor get `PASSWORD_REQUIRED`.

        **Roles:** none; the call needs no token.

        **Problem codes:** 401 `PROVIDER_LOGIN_FAILED`; 403 `ACCOUNT_BLOCKED`, `PASSWORD_REQUIRED`; 404 `NOT_FOUND`; 503 `PROVIDER_UNAVAILABLE`.
      operationId: providerReturnFromProvider
      parameters:
      - in: path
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
      summary: Finish a login at a provider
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
        This works like `POST /api/auth/refresh`, but with cookies. The refresh token that was used last is accepted for another 30 seconds. A retry with the same random `Idempotency-Key` header of 16 to 64 letters, digits or hyphens is accepted until the new token is used.

        **Roles:** none; the call needs no token.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `REFRESH_REUSED`.
      operationId: sessionRefresh
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      security: []
      summary: Renew the login of a browser
      tags:
      - Session
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 REFRESH_REUSED
  /api/session/sign-up:
    post:
      description: |-
        This is for the browser that `POST /api/session/providers/{id}/code` did not log in. It is then logged in to a new account, whose profile has `passwordless: true` until a password is set through a reset. If the provider has confirmed the address of an unclaimed account, the call claims that account.

        **Roles:** none; the call needs no token.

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
      summary: Create an account for a provider's login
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
        `settings` has all sections and a `version`, which a call that saves a section takes as `basedOn`. `proposals` has the usual values of each known country.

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
      summary: Get the shop's settings
      tags:
      - Settings
      x-roles:
      - ADMIN
  /api/settings/age:
    put:
      description: |-
        `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Save what needs a proof of age
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/changes:
    get:
      description: |-
        Each change says who has saved which section.

        **Roles:** `ADMIN`.
      operationId: settingsChanges
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfSettingsChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: "List the changes of the settings, newest first"
      tags:
      - Settings
      x-roles:
      - ADMIN
  /api/settings/delivery:
    put:
      description: |-
        If there are `zones`, at most 30, they apply instead of `cost`, `freeFrom` and `countries`. Empty `countries` mean all. `postalCodes` are up to 200 beginnings (`63`) or ranges (`63000..63644`) in one country. `prices` are those of 1 to 12 ever larger parcels of `upTo` bottles, and the last may be for any number. The answer is 400 for an entry with which no code of that country can begin, and for zones that overlap unless one is narrower.

        A zone's `vat` is the shop's rate, a `percent` of its own, or an export without VAT, which the shop's own country cannot be. A zone without `vat` keeps that of the saved zone with the same places, or else with the same name.

        `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Save the cost and the countries of delivery
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/delivery/previews:
    post:
      description: |-
        Nothing is saved. An entry without `range` is not understood. `level` is `PREFIX`, or the British `AREA`, `DISTRICT` or `SECTOR`. `conflictsWith` is the index of a zone that overlaps this one while neither is narrower, and `place.zone` is the index of the zone of `place`.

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
      summary: "Check the places of delivery zones, and find the zone of a postal\
        \ code"
      tags:
      - Settings
      x-roles:
      - ADMIN
  /api/settings/invoices:
    put:
      description: |-
        Each payment that is booked while `enabled` is true gets an invoice. Invoices need the seller's particulars, and a `vatNumber` unless these have a `businessNumber`. A `prefix` has capital letters, digits and hyphens, and a new one begins a new series of numbers. `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: "Turn invoices on or off, and save what they say"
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
        The main language is the first of `offered`. A member whose `locale` is not among them gets mails and timelines in the main language. `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Save the languages of pages and mails
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/limits:
    put:
      description: |-
        `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Save the limits of unpaid and reserved orders
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/look:
    put:
      description: |-
        `logo` and `picture` are names from `POST /api/settings/pictures`. `value` is the whole section, and `basedOn` is the `version` that was read.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `SETTINGS_CHANGED`.
      operationId: settingsSaveLook
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditLookForm"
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
      summary: "Save the shop's name, logo, colour and first page"
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/merchant:
    put:
      description: |-
        `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Save the seller's particulars
      tags:
      - Settings
      x-problem-codes:
      - 409 SELLER_INCOMPLETE
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/opening:
    put:
      description: |-
        The shop cannot open without the seller's particulars. While `GET /api/opening` lists a gap, the request to open for the first time gets `CHECKLIST_INCOMPLETE` with `gaps`. `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: "Open the shop, or close it to visitors"
      tags:
      - Settings
      x-problem-codes:
      - 409 CHECKLIST_INCOMPLETE
      - 409 SELLER_INCOMPLETE
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/pickup:
    put:
      description: |-
        A store's new address is mailed to the customers who are still to come there. A removed store stays in `removedStores`, and cannot be removed while unfinished orders name it. Turning pick-up off gets `NO_WAY_TO_PAY` if it would take away the last payment method that works for all customers.

        `value` is the whole section, and `basedOn` is the `version` that was read.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `NO_WAY_TO_PAY`, `SETTINGS_CHANGED`, `STORE_IN_USE`.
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
      summary: Save the stores and their hours
      tags:
      - Settings
      x-problem-codes:
      - 409 NO_WAY_TO_PAY
      - 409 SETTINGS_CHANGED
      - 409 STORE_IN_USE
      x-roles:
      - ADMIN
  /api/settings/pictures:
    post:
      description: |-
        The body is a JPEG or PNG file of at most 4 million pixels. The `name` of the answer is for `logo` or `picture` in the section `look`, or for `picture` in the story of a sale event.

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
      summary: "Upload a logo, or a picture for the first page or a sale event"
      tags:
      - ShopPicture
      x-problem-codes:
      - 422 UNREADABLE_PHOTO
      x-roles:
      - ADMIN
  /api/settings/privacy:
    put:
      description: |-
        A new wording becomes a new version, such as `2026-12-20.1`. `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Publish a new version of the privacy policy
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/region:
    put:
      description: |-
        The call also takes a `vatPercent`. The currency and the time zone cannot change once an order exists. `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: "Save the country, the time zone and the currency"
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
        A new wording becomes a new version, such as `2026-12-20.1`. `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Publish a new version of the terms of sale
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/times-to-pay:
    put:
      description: |-
        `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Save the times to pay
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/vat:
    put:
      description: |-
        `value` is the whole section, and `basedOn` is the `version` that was read.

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
      summary: Save the VAT rate
      tags:
      - Settings
      x-problem-codes:
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/settings/ways-to-pay:
    put:
      description: |-
        At least one payment method has no `groupIds`, and one has to work for all customers. The times are from `PT1M` to `P14D`. `TRANSFER` needs an account; without `account`, the earlier one stays. A `number` that begins with two letters and two digits has to be a valid IBAN. Another account needs a login of the last five minutes.

        `value` is the whole section, and `basedOn` is the `version` that was read.

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 409 `NO_WAY_TO_PAY`, `SETTINGS_CHANGED`.
      operationId: settingsSaveWaysToPay
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditWaysToPayForm"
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
      summary: Save the payment methods
      tags:
      - Settings
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 409 NO_WAY_TO_PAY
      - 409 SETTINGS_CHANGED
      x-roles:
      - ADMIN
  /api/shipments/imports:
    post:
      description: |-
        The body is a file of at most 2,000 rows, with the fields `order`, `trackingNumber` and the optional `carrier`. The call ships the orders of the valid rows, with one parcel for each tracking number. `result` is `SHIPPED`, `UNCHANGED`, or the reason why the row was left out, such as `OWN_ORDER` for the caller's own order.

        A later file adds its parcels if the carrier is the same. A file never replaces a parcel, and does not repeat a shipment that was withdrawn. It leaves out a number that staff have corrected, or that belongs to another parcel.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: shipmentImportImportFile
      parameters:
      - in: query
        name: carrier
        required: false
        schema:
          type: string
          maxLength: 100
          minLength: 0
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Import a carrier's file of tracking numbers
      tags:
      - ShipmentImport
      x-roles:
      - CELLAR
      - ADMIN
  /api/shipments/imports/columns:
    post:
      description: |-
        The call changes nothing, and answers how the file would be read.

        **Roles:** `CELLAR`, `ADMIN`.
      operationId: shipmentImportColumns
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Show the columns of a carrier's file
      tags:
      - ShipmentImport
      x-roles:
      - CELLAR
      - ADMIN
  /api/shop:
    get:
      description: |-
        The answer has the seller, the currency with the decimals of all amounts, whether the shop is in trial mode, the versions of the terms and the privacy policy, the shop's name and look, and whether it has opened. A shop that has not opened may lack the seller's particulars. `languages` lists those that the merchant offers to customers, the main one first.

        **Roles:** none; the call needs no token.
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
      summary: Get the seller and the terms under which the shop sells
      tags:
      - Shop
  /api/shop/pictures/{name}:
    get:
      description: |-
        The answer can be cached forever. An unknown name gets 404 `NOT_FOUND`.

        **Roles:** none; the call needs no token.
      operationId: shopPicture
      parameters:
      - in: path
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
      summary: "Get the shop's logo, or the picture of its first page or of a sale\
        \ event"
      tags:
      - Shop
  /api/shop/privacy:
    get:
      description: |-
        Without `version`, the answer has the version that is in force. `versions` lists all, and any other gets 404 `NOT_FOUND`.

        **Roles:** none; the call needs no token.
      operationId: shopPrivacy
      parameters:
      - in: query
        name: version
        required: false
        schema:
          type: string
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
      summary: Get the privacy policy
      tags:
      - Shop
  /api/shop/terms:
    get:
      description: |-
        Without `version`, the answer has the version that is in force. `versions` lists all, and any other gets 404 `NOT_FOUND`.

        **Roles:** none; the call needs no token.
      operationId: shopTerms
      parameters:
      - in: query
        name: version
        required: false
        schema:
          type: string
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
      summary: Get the terms of sale
      tags:
      - Shop
  /api/staff:
    get:
      description: |-
        The status of a member of staff is `INVITED` or `ACTIVE`.

        **Roles:** `ADMIN`.
      operationId: staffStaff
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfStaffMember"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the staff
      tags:
      - Staff
      x-roles:
      - ADMIN
    post:
      description: |-
        The member is mailed the link `/staff-invitation?token=`, which is valid for seven days. A member who is already staff gets the new role at once. The call needs a login of the last five minutes.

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
      summary: "Invite a member to the staff, or change a role"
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
        The invited member sends the token of the mailed link. The role takes effect with the next access token.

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
      summary: Accept an invitation to the staff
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
        The newest change comes first.

        **Roles:** `ADMIN`.
      operationId: staffChanges
      parameters:
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfRoleChange"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List who has changed whose role
      tags:
      - Staff
      x-roles:
      - ADMIN
  /api/staff/{id}:
    delete:
      description: |-
        The account stays, as that of a customer. The call needs a login of the last five minutes.

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`; 409 `LAST_ADMINISTRATOR`.
      operationId: staffRemove
      parameters:
      - in: path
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
      summary: Take a member's role away
      tags:
      - Staff
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 404 NOT_FOUND
      - 409 LAST_ADMINISTRATOR
      x-roles:
      - ADMIN
  /api/staff/{id}/second-factor:
    delete:
      description: |-
        The member's logins end, and all passkeys are removed. The id may be a customer's, and the caller's own gets 403. The call needs a login of the last five minutes.

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`.
      operationId: secondFactorReset
      parameters:
      - in: path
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
      summary: Remove the second factor of a member of staff
      tags:
      - SecondFactor
      x-problem-codes:
      - 401 INSUFFICIENT_USER_AUTHENTICATION
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/stores:
    get:
      description: |-
        These are the stores that take orders. With `all=true` the call lists all stores, because earlier orders may name one that is closed or removed.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: fulfilmentStores
      parameters:
      - in: query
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
      summary: List the stores in which orders can be collected
      tags:
      - Fulfilment
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/today:
    get:
      description: |-
        `sales` and `yesterday` have the sums that the payment statement has for that day in the shop's time zone.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.
      operationId: todayToday
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Today"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: "Get the day's sales, and what is to be packed"
      tags:
      - Today
      x-roles:
      - CELLAR
      - SUPPORT
      - ADMIN
  /api/users:
    get:
      description: |-
        The answer is a list that has the member with this address, or is empty.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: memberFind
      parameters:
      - in: query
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
      summary: Find a member by e-mail address
      tags:
      - Member
      x-roles:
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
    post:
      description: |-
        The password has 10 to 128 characters, and must not be easy to guess. `locale` is `ko` (the default), `en` or another language of the shop. `advertising: true` is the separate consent to advertising. A link that confirms the address is mailed.

        `EMAIL_TAKEN` has `unclaimed: true` if the address has an imported account. If the shop asks for a proof of work, `PROOF_REQUIRED` has an ALTCHA `challenge` for this address. Solve it, and send its payload as `proof`. A solution opens one account.

        **Roles:** none; the call needs no token.

        **Problem codes:** 400 `PASSWORD_TOO_COMMON`; 403 `PROOF_REQUIRED`; 409 `EMAIL_TAKEN`, `REQUEST_IN_PROGRESS`; 422 `IDEMPOTENCY_KEY_REUSED`.
      operationId: memberSignUp
      parameters:
      - description: A repeated request with the same key has no second effect.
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
      - Member
      x-problem-codes:
      - 400 PASSWORD_TOO_COMMON
      - 403 PROOF_REQUIRED
      - 409 EMAIL_TAKEN
      - 409 REQUEST_IN_PROGRESS
      - 422 IDEMPOTENCY_KEY_REUSED
  /api/users/confirmations:
    post:
      description: |-
        The token is in the link `/confirm?token=`, which is mailed after a sign-up or a change of address. The answer is `EMAIL_TAKEN` also if another account has confirmed the same mailbox, where `a+x@` counts as `a@`. Until the address is confirmed, entries to sale events, coupon claims and backorders are refused with `EMAIL_NOT_CONFIRMED`.

        **Roles:** none; the call needs no token.

        **Problem codes:** 400 `INVALID_LINK`; 409 `EMAIL_TAKEN`.
      operationId: memberConfirmEmail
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
      summary: Confirm an e-mail address with the token of its link
      tags:
      - Member
      x-problem-codes:
      - 400 INVALID_LINK
      - 409 EMAIL_TAKEN
  /api/users/directory/entries:
    post:
      description: |-
        A request can name at most 100 ids.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: directoryDirectoryEntries
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WantedEntries"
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
      summary: Get the directory's entries of some members
      tags:
      - Directory
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/directory/ids:
    get:
      description: |-
        order-service builds `GET /api/customers/directory` from this call and `POST /api/users/directory/entries`.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: directoryMatchingMembers
      parameters:
      - in: query
        name: group
        required: false
        schema:
          type:
          - string
          - "null"
          format: uuid
      - in: query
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
      - in: query
        name: byName
        required: false
        schema:
          type:
          - boolean
          - "null"
      - in: query
        name: limit
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MatchingMembers"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the ids of the members who match a filter
      tags:
      - Directory
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/imports:
    post:
      description: |-
        The body is a file. The import sends no mail, stores 500 rows at a time, and changes nothing if it is repeated. All customers join the group with the name `group`, which is created if need be. A file can name 100 groups. An imported account is *unclaimed* until its owner has proved that they read its mailbox. It can be in groups and on the list of an allocation, but it has no login.

        `consentsGivenWhere` (up to 200 characters) and `consentsGivenUntil` (a day, today at the latest) are given together. They are the merchant's statement, with which a consent without a date is imported. A refusal ends a consent even if its row is left out, unless the member has agreed in the shop more than a day after its date.

        The answer has the first 100 rows of each remark:

        - A row is not imported with `NO_ADDRESS`, `LEFT`, `NOT_CONFIRMED` or `SAME_MAILBOX`.
        - Only a part of the row is left out with `UNUSABLE_NAME`, `CONSENT_WITHOUT_DATE`, `UNREADABLE_DATE`, `UNKNOWN_ANSWER`, `AGREED_SINCE`, `DECIDED_SINCE`, `GROUP_LEFT_OUT` or `NOTE_LEFT_OUT`.
        - `REPEATED`, `CONSENT_ENDED`, `CONSENT_ENDED_BY_UNKNOWN_ANSWER` and `OLD_CONSENT` are only for information. An answer that is not understood ends a consent like a refusal, so look for that remark in a dry run.

        **Roles:** `ADMIN`.

        **Problem codes:** 409 `EMAIL_TAKEN`, `TOO_MANY_GROUPS`.
      operationId: customerImportImportCustomers
      parameters:
      - in: query
        name: group
        required: false
        schema:
          type: string
      - in: query
        name: locale
        required: false
        schema:
          type: string
      - in: query
        name: consentsGivenWhere
        required: false
        schema:
          type: string
      - in: query
        name: consentsGivenUntil
        required: false
        schema:
          type: string
          format: date
      - in: query
        name: dryRun
        required: false
        schema:
          type: boolean
          default: false
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Import a file of customers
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
        The call changes nothing, and answers how the file would be read. The fields are `email`, which is required, `name`, `lastName`, `language`, `groups`, `note`, `consent`, `consentAt` and `unsubscribedAt`.

        **Roles:** `ADMIN`.
      operationId: customerImportCustomerColumns
      parameters:
      - description: "The row with the titles, from 1; 0 if the file has none"
        in: query
        name: titleRow
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - description: "Each field with the number of its column, from 1, as in `name:2,price:5`"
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
      summary: Show the columns of a file of customers
      tags:
      - CustomerImport
      x-roles:
      - ADMIN
  /api/users/lookups:
    post:
      description: |-
        The answer lists the members who have one of these addresses or ids. A request can name at most 1,000 of each.

        **Roles:** `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: memberLookUp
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
      summary: Look up many members at once
      tags:
      - Member
      x-roles:
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/users/me:
    delete:
      description: |-
        The call needs the member's password. All access tokens, unpaid orders, places on waitlists and links to login providers end. Paid orders are refunded if they are pick-ups or have no address.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`; 409 `LAST_ADMINISTRATOR`; 429 `LOGIN_LOCKED`.
      operationId: memberLeave
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Leave"
        required: true
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: Delete the member's account
      tags:
      - Member
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 ACCOUNT_BLOCKED
      - 409 LAST_ADMINISTRATOR
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
    get:
      description: |-
        A member may also have `advertisingConsentAt`, and the ids of their `groups`.

        **Roles:** `CUSTOMER`.
      operationId: memberOwn
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Profile"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the member's profile
      tags:
      - Member
      x-roles:
      - CUSTOMER
    patch:
      description: |-
        A new password needs `currentPassword`. It ends all logins, and removes all passkeys and links to providers.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 400 `PASSWORD_TOO_COMMON`; 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`; 429 `LOGIN_LOCKED`.
      operationId: memberUpdate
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
      summary: "Change the member's name, language or password"
      tags:
      - Member
      x-problem-codes:
      - 400 PASSWORD_TOO_COMMON
      - 401 BAD_CREDENTIALS
      - 403 ACCOUNT_BLOCKED
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/advertising:
    put:
      description: |-
        A consent counts once the member's address is confirmed. Each change is confirmed by a mail. A member whom the age check has found to be a minor gets `UNDER_AGE` for a consent, until the check is passed.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 403 `UNDER_AGE`.
      operationId: advertisingDecideOnAdvertising
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AdvertisingWish"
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
      summary: Give or withdraw the consent to advertising
      tags:
      - Advertising
      x-problem-codes:
      - 403 UNDER_AGE
      x-roles:
      - CUSTOMER
  /api/users/me/confirmations:
    post:
      description: |-
        The answer is 429 after five requests in a day, or after ten links were sent to unconfirmed addresses of the same mailbox.

        **Roles:** `CUSTOMER`.
      operationId: memberSendLinkAgain
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Send the confirmation link again
      tags:
      - Member
      x-roles:
      - CUSTOMER
  /api/users/me/email:
    post:
      description: |-
        The address changes when the new one is confirmed, and the old address gets a notice. A `passwordless` member whose address is not confirmed sends no password. That member must instead use the first access token of a login through a provider, within 10 minutes, or gets `FRESH_LOGIN_REQUIRED`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`, `FRESH_LOGIN_REQUIRED`; 409 `EMAIL_TAKEN`; 429 `LOGIN_LOCKED`.
      operationId: memberChangeEmail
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
      summary: Ask to change the member's e-mail address
      tags:
      - Member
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
        The `parameters` are for the agency's script, and the simulator has none. The answer is 503 also if the shop has no agency.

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
      summary: Get the parameters for the identification agency's window
      tags:
      - Identification
      x-roles:
      - CUSTOMER
    post:
      description: |-
        The member is then `adult`. Unless the setting `age.adultCheck` is `OFF`, a member's orders are refused with `ADULT_CHECK_REQUIRED` until this check is passed. If one person has several accounts, only one of them counts in each sale event and campaign, and the others get `INELIGIBLE` there.

        `UNDER_AGE` also ends a consent to advertising. `IDENTIFICATION_INCOMPLETE` means that the certificate gives no connecting information (CI), and that another certificate may work.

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
      summary: Prove the member's age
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
        The newest login comes first. `active` is false once a login was ended or has expired, and `current` marks that of the request.

        **Roles:** `CUSTOMER`.
      operationId: memberLogins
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
      summary: List the member's logins
      tags:
      - Member
      x-roles:
      - CUSTOMER
  /api/users/me/logins/{id}:
    delete:
      description: |-
        The login's tokens stop working within a second or two. A `passwordless` member sends no password, and needs the first access token of a login through a provider, within 10 minutes.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `FRESH_LOGIN_REQUIRED`; 404 `NOT_FOUND`; 429 `LOGIN_LOCKED`.
      operationId: memberEndLogin
      parameters:
      - in: path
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
      summary: End one of the member's logins
      tags:
      - Member
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 FRESH_LOGIN_REQUIRED
      - 404 NOT_FOUND
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/passkeys:
    get:
      description: |-
        The oldest passkey comes first. A new password removes all passkeys, and so does each change of the second factor that ends logins.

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
      summary: List the member's passkeys
      tags:
      - Passkey
      x-roles:
      - CUSTOMER
    post:
      description: |-
        This finishes what `POST /api/users/me/passkeys/challenge` has begun, and the member gets a notice by mail. A name has up to 60 characters. Bytes are in base64url without padding.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `PASSKEY_REFUSED`; 403 `ACCOUNT_BLOCKED`; 409 `TOO_MANY_PASSKEYS`.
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
      summary: Add a passkey
      tags:
      - Passkey
      x-problem-codes:
      - 401 PASSKEY_REFUSED
      - 403 ACCOUNT_BLOCKED
      - 409 TOO_MANY_PASSKEYS
      x-roles:
      - CUSTOMER
  /api/users/me/passkeys/challenge:
    post:
      description: |-
        The answer is for `navigator.credentials.create`. Give the UTF-8 bytes of `challenge` to the device, and send the text back with its answer. A challenge counts once, within 10 minutes. A member can have ten passkeys.

        The password and the code are checked as in a login. A `passwordless` member sends no password, and needs the first access token of a login through a provider, within 10 minutes.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `CODE_REQUIRED`, `WRONG_SECOND_FACTOR`; 403 `EMAIL_NOT_CONFIRMED`, `FRESH_LOGIN_REQUIRED`; 409 `TOO_MANY_PASSKEYS`; 429 `LOGIN_LOCKED`.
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
      summary: Begin to add a passkey
      tags:
      - Passkey
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 CODE_REQUIRED
      - 401 WRONG_SECOND_FACTOR
      - 403 EMAIL_NOT_CONFIRMED
      - 403 FRESH_LOGIN_REQUIRED
      - 409 TOO_MANY_PASSKEYS
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/passkeys/{id}:
    delete:
      description: |-
        The member's other logins end. A `passwordless` member sends no password, and needs the first access token of a login through a provider, within 10 minutes.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`, `FRESH_LOGIN_REQUIRED`; 404 `NOT_FOUND`; 429 `LOGIN_LOCKED`.
      operationId: passkeyRemove
      parameters:
      - in: path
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
      summary: Remove a passkey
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
        Setting a new password removes all links to providers.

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
      summary: List the providers that are linked to the account
      tags:
      - Provider
      x-roles:
      - CUSTOMER
  /api/users/me/providers/{id}:
    delete:
      description: |-
        The call needs the member's password. The logins through that provider end.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `ACCOUNT_BLOCKED`; 429 `LOGIN_LOCKED`.
      operationId: providerUnlinkProvider
      parameters:
      - in: path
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
      summary: Unlink a provider from the account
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
        The record has the names of the groups, and the decisions about advertising with the latest first.

        **Roles:** `CUSTOMER`.
      operationId: customerRecordOwnRecord
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CustomerRecord"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get what the merchant keeps about the member
      tags:
      - CustomerRecord
      x-roles:
      - CUSTOMER
  /api/users/me/second-factor:
    delete:
      description: |-
        The call needs the password and a code. If the second factor is `required`, all logins end and all passkeys are removed.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`, `CODE_REQUIRED`, `WRONG_SECOND_FACTOR`; 429 `LOGIN_LOCKED`.
      operationId: secondFactorRemove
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
      summary: Turn the member's second factor off
      tags:
      - SecondFactor
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 401 CODE_REQUIRED
      - 401 WRONG_SECOND_FACTOR
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
    get:
      description: |-
        With `required`, the member is staff, and gets access tokens with that role only while the second factor is on.

        **Roles:** `CUSTOMER`.
      operationId: secondFactorState
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/State"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Find out whether the member has a second factor
      tags:
      - SecondFactor
      x-roles:
      - CUSTOMER
    post:
      description: |-
        The call needs the member's password, and answers with the secret for an authenticator app (TOTP). The second factor takes effect after `POST /api/users/me/second-factor/confirmation`.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `BAD_CREDENTIALS`; 403 `EMAIL_NOT_CONFIRMED`; 409 `SECOND_FACTOR_ON`; 429 `LOGIN_LOCKED`.
      operationId: secondFactorEnrol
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
      summary: Begin to set up a second factor
      tags:
      - SecondFactor
      x-problem-codes:
      - 401 BAD_CREDENTIALS
      - 403 EMAIL_NOT_CONFIRMED
      - 409 SECOND_FACTOR_ON
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/me/second-factor/confirmation:
    post:
      description: |-
        The member's other logins end, and all passkeys are removed. Each of the `recoveryCodes` can be used once.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 401 `WRONG_SECOND_FACTOR`; 409 `SECOND_FACTOR_ON`; 429 `LOGIN_LOCKED`.
      operationId: secondFactorConfirm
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
      summary: Turn the second factor on with its first code
      tags:
      - SecondFactor
      x-problem-codes:
      - 401 WRONG_SECOND_FACTOR
      - 409 SECOND_FACTOR_ON
      - 429 LOGIN_LOCKED
      x-roles:
      - CUSTOMER
  /api/users/search:
    get:
      description: |-
        The answer has at most 20 members whose name or e-mail address contains every word of `q`.

        **Roles:** `SUPPORT`, `ADMIN`.
      operationId: memberSearch
      parameters:
      - in: query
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
      summary: Search for members by name or address
      tags:
      - Member
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}:
    delete:
      description: |-
        A claimed account can be deleted only by its owner.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ACCOUNT_CLAIMED`.
      operationId: customerRecordDeleteUnclaimed
      parameters:
      - in: path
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
      summary: Delete an imported account that has not been claimed
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ACCOUNT_CLAIMED
      x-roles:
      - ADMIN
    get:
      description: |-
        Staff can read every member, and see `unclaimed: true` on an imported account. A customer can read only their own profile.

        **Roles:** `CUSTOMER`, `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: memberOne
      parameters:
      - in: path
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
      summary: Get a member
      tags:
      - Member
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - CUSTOMER
      - CELLAR
      - SUPPORT
      - ACCOUNTING
      - ADMIN
  /api/users/{id}/advertising-consent:
    delete:
      description: |-
        Staff can withdraw a consent, but cannot give one.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerRecordWithdrawConsent
      parameters:
      - in: path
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
      summary: Withdraw a customer's consent to advertising
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}/block:
    delete:
      description: |-
        The call can be repeated.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerRecordUnblock
      parameters:
      - in: path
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
      summary: Let a blocked customer log in again
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
    put:
      description: |-
        The customer cannot log in until the block is removed, not even with a passkey or through a provider. A reason has up to 500 characters. The call can be repeated.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ACCOUNT_OF_STAFF`.
      operationId: customerRecordBlock
      parameters:
      - in: path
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
      summary: "Block a customer's account, and end its logins"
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
        The answer is 429 after staff have sent five links in a day.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `ACCOUNT_CLAIMED`.
      operationId: customerRecordSendClaimLink
      parameters:
      - in: path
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
      summary: Send a customer the link that claims an imported account
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      - 409 ACCOUNT_CLAIMED
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}/note:
    put:
      description: |-
        A note has up to 2,000 characters, and an empty one deletes it.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerRecordChangeNote
      parameters:
      - in: path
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
      summary: Replace the note about a customer
      tags:
      - CustomerRecord
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - SUPPORT
      - ADMIN
  /api/users/{id}/record:
    get:
      description: |-
        The record has the names of the groups, and the decisions about advertising with the latest first.

        **Roles:** `SUPPORT`, `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: customerRecordCustomerRecord
      parameters:
      - in: path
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
      summary: Get what the merchant keeps about a customer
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
        An endpoint `needsAttention` if it has failed for two hours, or if its answer 410 has turned it off.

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
      summary: List the endpoints of webhooks
      tags:
      - WebhookEndpoint
      x-roles:
      - ADMIN
    post:
      description: |-
        A shop can have ten endpoints. `docs/integrations.md` describes the events. The call needs a login of the last five minutes.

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
      summary: "Add an endpoint of webhooks, and get its secret once"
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
        The endpoint gets no further events.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointDelete
      parameters:
      - in: path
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
      summary: Delete an endpoint of webhooks
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    get:
      description: |-
        An endpoint `needsAttention` if it has failed for two hours, or if its answer 410 has turned it off.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointFind
      parameters:
      - in: path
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
      summary: Get an endpoint of webhooks
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
    put:
      description: |-
        What is sent to an endpoint that is not `active` waits until it is. The call needs a login of the last five minutes.

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`; 422 `URL_NOT_ALLOWED`.
      operationId: webhookEndpointChange
      parameters:
      - in: path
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
      summary: "Change an endpoint of webhooks, or turn it on or off"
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
        The status of a delivery is `PENDING`, `DELIVERED` or `FAILED`.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointDeliveries
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: query
        name: status
        required: false
        schema:
          type: string
          enum:
          - PENDING
          - DELIVERED
          - FAILED
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfWebhookDelivery"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: "List the events of an endpoint, the newest first"
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/webhooks/{id}/deliveries/{deliveryId}/resend:
    post:
      description: |-
        The answer is the delivery, which is sent before the waiting ones.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointResend
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      - in: path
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
      summary: Send an event to its endpoint again
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/webhooks/{id}/resend:
    post:
      description: |-
        These events are due at once. The answer is the endpoint.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointResendMissing
      parameters:
      - in: path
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
      summary: Send all events that an endpoint has not received
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/webhooks/{id}/secret:
    post:
      description: |-
        A second call within those 24 hours ends the oldest secret at once, and answers `endedEarlierSecret: true`. The call needs a login of the last five minutes.

        **Roles:** `ADMIN`.

        **Problem codes:** 401 `INSUFFICIENT_USER_AUTHENTICATION`; 404 `NOT_FOUND`.
      operationId: webhookEndpointReplaceSecret
      parameters:
      - in: path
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
      summary: Make a new secret; the previous one signs as well for a day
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
        The answer is the delivery, which is sent before the waiting ones.

        **Roles:** `ADMIN`.

        **Problem codes:** 404 `NOT_FOUND`.
      operationId: webhookEndpointTest
      parameters:
      - in: path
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
      summary: Send a test event to an endpoint
      tags:
      - WebhookEndpoint
      x-problem-codes:
      - 404 NOT_FOUND
      x-roles:
      - ADMIN
  /api/withdrawals:
    get:
      description: |-
        The oldest withdrawal comes first, and `status` is `REQUESTED` by default. `awaited=true` lists all withdrawals whose bottles staff are still waiting for, including those that were refunded in advance.

        **Roles:** `CELLAR`, `SUPPORT`, `ACCOUNTING`, `ADMIN`.
      operationId: withdrawalAll
      parameters:
      - in: query
        name: status
        required: false
        schema:
          type: string
          default: REQUESTED
          enum:
          - REQUESTED
          - REFUNDED
          - ENDED
      - in: query
        name: awaited
        required: false
        schema:
          type: boolean
          default: false
      - in: query
        name: page
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
      - in: query
        name: size
        required: false
        schema:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
      - in: query
        name: after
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
                $ref: "#/components/schemas/PageOfWithdrawal"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: List the returns of all orders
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
        The order's customer or a member of staff can end it. If staff do, the customer is told of a refusal without a reason.

        **Roles:** `CUSTOMER`.

        **Problem codes:** 404 `NOT_FOUND`; 409 `NOT_WITHDRAWABLE`.
      operationId: withdrawalEnd
      parameters:
      - in: path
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
      summary: End a return without a refund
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
        The bottles are refunded less the `deduction`, unless that was done in advance. With a smaller `quantity`, the received bottles stay in the withdrawal with this id, and the others become a withdrawal of their own. `reason` corrects the customer's, but cannot change whose fault it was after a refund in advance.

        After a change of mind, the rest may lose its coupon or its free delivery, but it never costs more than keeping more of the bottles would. After a fault of the shop, the rest keeps both.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `NOT_FOUND`; 409 `NOT_WITHDRAWABLE`.
      operationId: withdrawalTakeBack
      parameters:
      - in: path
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
      summary: "Receive returned bottles, and refund them"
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
  /api/withdrawals/{id}/refusal:
    post:
      description: |-
        The withdrawal ends without a refund. The customer gets `message` by mail and in the timeline.

        **Roles:** `CELLAR`, `SUPPORT`, `ADMIN`.

        **Problem codes:** 403 `OWN_ORDER`; 404 `NOT_FOUND`; 409 `NOT_WITHDRAWABLE`.
      operationId: withdrawalRefuse
      parameters:
      - in: path
        name: id
        required: true
        schema:
          type: string
          format: uuid
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WithdrawalRefusal"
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
      summary: Refuse a return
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
      properties:
        customerId:
          type: string
          format: uuid
      required:
      - customerId
    AboutInvoice:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        corrects:
          type: string
        invoiceId:
          type: string
          format: uuid
        kind:
          type: string
          enum:
          - INVOICE
          - CREDIT_NOTE
        number:
          type: string
        orderId:
          type: string
          format: uuid
        orderNumber:
          type: string
      required:
      - amount
      - invoiceId
      - kind
      - number
      - orderId
      - orderNumber
    AboutMoney:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        orderId:
          type: string
          format: uuid
        orderNumber:
          type: string
      required:
      - amount
      - orderId
      - orderNumber
    AboutOrder:
      type: object
      properties:
        orderId:
          type: string
          format: uuid
        orderNumber:
          type: string
        reason:
          type: string
          enum:
          - STOCK_OUT
          - COUPON_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_COUNTER
      required:
      - orderId
      - orderNumber
    AboutTest:
      type: object
      properties:
        webhookId:
          type: string
          format: uuid
      required:
      - webhookId
    Acceptance:
      type: object
      properties:
        token:
          type: string
          format: password
      required:
      - token
    Account:
      type: object
      properties:
        consenting:
          type: boolean
        email:
          type: string
        groups:
          type: array
          items:
            type: string
            format: uuid
        id:
          type: string
          format: uuid
        name:
          type: string
        note:
          type: string
        unclaimed:
          type: boolean
      required:
      - consenting
      - email
      - groups
      - id
      - name
      - unclaimed
    AccountBlock:
      type: object
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
        reason:
          type: string
      required:
      - at
      - by
      - reason
    AccountClaim:
      type: object
      properties:
        advertising:
          type: boolean
        locale:
          type: string
          enum:
          - ko
          - en
          - fr
        name:
          type: string
          maxLength: 100
          minLength: 1
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 10
        token:
          type: string
          format: password
      required:
      - name
      - password
      - token
    AccountToClaim:
      type: object
      properties:
        advertising:
          type: boolean
        email:
          type: string
        name:
          type: string
      required:
      - advertising
      - email
      - name
    AccountToLink:
      type: object
      properties:
        email:
          type: string
          maxLength: 254
          minLength: 1
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
      required:
      - email
      - password
    Acknowledgement:
      type: object
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
        reason:
          type: string
      required:
      - at
      - by
      - reason
    Action:
      type: object
      properties:
        action:
          type: string
          enum:
          - REDRIVE
          - DISCARD
        at:
          type: string
          format: date-time
        by:
          type: string
        error:
          type: string
        reason:
          type: string
      required:
      - action
      - at
      - by
    Address:
      type: object
      properties:
        country:
          type: string
        line1:
          type: string
        line2:
          type: string
        phone:
          type: string
        postalCode:
          type: string
        recipient:
          type: string
        town:
          type: string
      required:
      - country
      - line1
      - phone
      - postalCode
      - recipient
    AddressChange:
      type: object
      properties:
        address:
          $ref: "#/components/schemas/NewAddress"
        note:
          type: string
          maxLength: 200
          minLength: 0
      required:
      - address
    AddressQuery:
      type: object
      properties:
        q:
          type: string
          maxLength: 80
          minLength: 1
          pattern: ^\s*\S
      required:
      - q
    AddressRules:
      type: object
      properties:
        countries:
          type: array
          items:
            type: string
        searchIn:
          type: string
        withoutPostalCode:
          type: array
          items:
            type: string
      required:
      - countries
      - withoutPostalCode
    AdvertisingChoice:
      type: object
      properties:
        agreed:
          type: boolean
        decidedAt:
          type: string
          format: date-time
        source:
          type: string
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
    AdvertisingWish:
      type: object
      properties:
        agreed:
          type: boolean
      required:
      - agreed
    AgeForm:
      type: object
      properties:
        adultCheck:
          type: string
          enum:
          - "OFF"
          - ORDER
          - ACCESS
      required:
      - adultCheck
    AgeRule:
      type: object
      properties:
        adultCheck:
          type: string
          enum:
          - "OFF"
          - ORDER
          - ACCESS
      required:
      - adultCheck
    AllocationItem:
      type: object
      properties:
        available:
          type: integer
          format: int32
        calledOff:
          type: string
        leftover:
          $ref: "#/components/schemas/Leftover"
        price:
          type: integer
          format: int64
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        status:
          type: string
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
      required:
      - leftover
      - productId
      - quantity
      - status
    AllocationTotals:
      type: object
      properties:
        customers:
          type: integer
          format: int32
        free:
          type: integer
          format: int32
        given:
          type: integer
          format: int32
        granted:
          type: integer
          format: int32
        listed:
          type: integer
          format: int32
        paid:
          type: integer
          format: int32
        taken:
          type: integer
          format: int32
        wished:
          type: integer
          format: int32
      required:
      - customers
      - free
      - given
      - granted
      - listed
      - paid
      - taken
      - wished
    AllocationView:
      type: object
      properties:
        available:
          type: integer
          format: int32
        endsAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        items:
          type: array
          items:
            $ref: "#/components/schemas/AllocationItem"
        leftover:
          $ref: "#/components/schemas/Leftover"
        message:
          type: string
        minimumBottles:
          type: integer
          format: int32
        name:
          type: string
        price:
          type: integer
          format: int64
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        startsAt:
          type: string
          format: date-time
        status:
          type: string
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
        waysToPay:
          type: array
          items:
            $ref: "#/components/schemas/OfferedWay"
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
      properties:
        eventId:
          type: string
          format: uuid
        groupId:
          type: string
          format: uuid
        message:
          $ref: "#/components/schemas/AnnouncementMessage"
        productIds:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 6
          minItems: 0
          x-nullable: true
        subject:
          $ref: "#/components/schemas/AnnouncementSubject"
      required:
      - message
      - subject
    AnnouncementEstimate:
      type: object
      properties:
        lastAt:
          type: string
          format: date-time
        late:
          type: boolean
        leftOut:
          type: integer
          format: int32
        opensAt:
          type: string
          format: date-time
        perSecond:
          type: number
          format: double
        recipients:
          type: integer
          format: int32
        seconds:
          type: integer
          format: int64
      required:
      - lastAt
      - late
      - leftOut
      - perSecond
      - recipients
      - seconds
    AnnouncementMessage:
      type: object
      properties:
        en:
          type: string
          maxLength: 2000
          minLength: 0
        ko:
          type: string
          maxLength: 2000
          minLength: 0
    AnnouncementSending:
      type: object
      properties:
        sendAt:
          type: string
          format: date-time
    AnnouncementSubject:
      type: object
      properties:
        en:
          type: string
          maxLength: 100
          minLength: 0
        ko:
          type: string
          maxLength: 100
          minLength: 0
    AnnouncementView:
      type: object
      properties:
        changedBy:
          type: string
        eventId:
          type: string
          format: uuid
        groupId:
          type: string
          format: uuid
        id:
          type: string
          format: uuid
        message:
          $ref: "#/components/schemas/AnnouncementMessage"
        productIds:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 6
          minItems: 0
          x-nullable: true
        recipients:
          type: integer
          format: int32
        sendAt:
          type: string
          format: date-time
        sent:
          type: integer
          format: int32
        status:
          type: string
          enum:
          - DRAFT
          - SCHEDULED
          - SENDING
          - SENT
          - STOPPED
        stopReason:
          type: string
          enum:
          - STAFF
          - NOTHING_TO_ANNOUNCE
        subject:
          $ref: "#/components/schemas/AnnouncementSubject"
        waiting:
          type: integer
          format: int32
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
      properties:
        createdAt:
          type: string
          format: date-time
        createdBy:
          type: string
        expiresAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        lastUsedAt:
          type: string
          format: date-time
        name:
          type: string
        revokedAt:
          type: string
          format: date-time
        revokedBy:
          type: string
        roles:
          type: array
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
      properties:
        at:
          type: string
          format: date-time
        lastSoldAt:
          type: string
          format: date-time
        position:
          type: integer
          format: int32
        result:
          type: string
          enum:
          - WAITING
          - LEFT
          - NOT_SERVED
          - SOLD_OUT
          - ALREADY_ENTERED
          - INELIGIBLE
          - EVENT_NOT_OPEN
          - EVENT_CLOSED
          - LOT_ENTERED
          - LOT_WITHDRAWN
          - LOT_EXCLUDED
      required:
      - at
      - result
    AuditView:
      type: object
      properties:
        database:
          $ref: "#/components/schemas/Side"
        drift:
          type: integer
          format: int64
        free:
          type: integer
          format: int64
        held:
          type: integer
          format: int64
        quantity:
          type: integer
          format: int64
        redis:
          $ref: "#/components/schemas/Side"
        sold:
          type: integer
          format: int64
        withdrawn:
          type: integer
          format: int64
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
      properties:
        drawAt:
          type: string
          format: date-time
        entriesUntil:
          type: string
          format: date-time
        listClosesAt:
          type: string
          format: date-time
        usesBeacon:
          type: boolean
        winsMax:
          type: integer
          format: int32
          maximum: 12
          minimum: 1
      required:
      - drawAt
      - entriesUntil
    BallotView:
      type: object
      properties:
        beacon:
          $ref: "#/components/schemas/Round"
        drawAt:
          type: string
          format: date-time
        entries:
          type: integer
          format: int32
        entriesUntil:
          type: string
          format: date-time
        exclusionsUntil:
          type: string
          format: date-time
        listClosedAt:
          type: string
          format: date-time
        listClosesAt:
          type: string
          format: date-time
        listHash:
          type: string
        listReceipt:
          type: string
        stage:
          type: string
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
      required:
      - drawAt
      - entries
      - entriesUntil
      - exclusionsUntil
      - listClosesAt
      - stage
    BankAccount:
      type: object
      properties:
        bank:
          type: string
        holder:
          type: string
        number:
          type: string
      required:
      - bank
      - holder
      - number
    BankAccountForm:
      type: object
      properties:
        bank:
          type: string
          maxLength: 100
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
        holder:
          type: string
          maxLength: 100
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
        number:
          type: string
          maxLength: 100
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
      required:
      - bank
      - holder
      - number
    BankTransferView:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        bookedOn:
          type: string
          format: date
        currency:
          type: string
        customerId:
          type: string
          format: uuid
        decidedAt:
          type: string
          format: date-time
        decidedBy:
          type: string
        decimalAmount:
          type: string
        effect:
          type: string
          enum:
          - PAYS
          - TOO_LITTLE
          - TOO_MUCH
          - ALREADY_PAID
          - TOO_LATE
          - POSSIBLE_DUPLICATE
          - REVERSED
          - OWN_UPLOAD
        id:
          type: string
          format: uuid
        matchedBy:
          type: string
          enum:
          - REFERENCE
          - ORDER_NUMBER
          - NAME_AND_AMOUNT
          - STAFF
        missing:
          type: integer
          format: int64
        obstacle:
          type: string
          enum:
          - OTHER_ACCOUNT
          - REVERSAL
          - OTHER_CURRENCY
          - BATCH
        orderId:
          type: string
          format: uuid
        ownOrder:
          type: boolean
        payer:
          type: string
        remittance:
          type: string
        state:
          type: string
          enum:
          - MATCHED
          - UNMATCHED
          - NOT_COUNTED
          - RECORDED
          - DISMISSED
        sure:
          type: boolean
        uploadedAt:
          type: string
          format: date-time
        uploadedBy:
          type: string
      required:
      - amount
      - bookedOn
      - currency
      - decimalAmount
      - id
      - ownOrder
      - payer
      - remittance
      - state
      - sure
      - uploadedAt
      - uploadedBy
    BillingAddress:
      type: object
      properties:
        businessNumber:
          type: string
          maxLength: 30
          minLength: 0
        company:
          type: string
          maxLength: 100
          minLength: 0
        country:
          type: string
          pattern: "^(?:[A-Z]{2})$"
        line1:
          type: string
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        line2:
          type: string
          maxLength: 200
          minLength: 0
        name:
          type: string
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        postalCode:
          type: string
          maxLength: 20
          minLength: 0
        town:
          type: string
          maxLength: 100
          minLength: 0
        vatNumber:
          type: string
          maxLength: 30
          minLength: 0
      required:
      - country
      - line1
      - name
    BlockReason:
      type: object
      properties:
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    Bottles:
      type: object
      properties:
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
        reason:
          type: string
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
      properties:
        name:
          type: string
        nameFr:
          type: string
        nameKo:
          type: string
        packSize:
          type: integer
          format: int32
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        refunded:
          type: integer
          format: int32
        unitPrice:
          type: integer
          format: int64
      required:
      - productId
      - quantity
      - refunded
      - unitPrice
    Box:
      type: object
      properties:
        apart:
          type: array
          items:
            $ref: "#/components/schemas/OrderView"
        full:
          type: boolean
        together:
          type: array
          items:
            $ref: "#/components/schemas/OrderView"
      required:
      - apart
      - full
      - together
    BoxChoice:
      type: object
      properties:
        orderId:
          type: string
          format: uuid
      required:
      - orderId
    CallOffView:
      type: object
      properties:
        cancelled:
          type: integer
          format: int32
        finished:
          type: boolean
        message:
          type: string
        open:
          type: integer
          format: int32
        requestedAt:
          type: string
          format: date-time
        sent:
          type: array
          items:
            type: string
            format: uuid
        told:
          type: integer
          format: int32
      required:
      - cancelled
      - finished
      - message
      - open
      - requestedAt
      - sent
      - told
    Campaign:
      type: object
      properties:
        closedAt:
          type: string
          format: date-time
        createdAt:
          type: string
          format: date-time
        discount:
          $ref: "#/components/schemas/Discount"
        id:
          type: string
          format: uuid
        lotteryHash:
          type: string
        minimumSubtotal:
          type: integer
          format: int64
        name:
          type: string
        quantity:
          type: integer
          format: int32
        remaining:
          type: integer
          format: int64
        validFrom:
          type: string
          format: date-time
        validUntil:
          type: string
          format: date-time
        waiting:
          type: integer
          format: int64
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
      properties:
        lines:
          type: array
          items:
            $ref: "#/components/schemas/RequestedLine"
          maxItems: 20
          minItems: 1
          x-nullable: true
        message:
          type: string
          maxLength: 500
          minLength: 0
        reason:
          type: string
          maxLength: 500
          minLength: 0
    ChangeEmail:
      type: object
      properties:
        email:
          type: string
          format: email
          maxLength: 254
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
      required:
      - email
    ChangedCell:
      type: object
      properties:
        field:
          type: string
        from:
          type: string
        to:
          type: string
      required:
      - field
    ChangedOrder:
      type: object
      properties:
        order:
          $ref: "#/components/schemas/OrderView"
        payment:
          $ref: "#/components/schemas/ChangedPayment"
        refunds:
          type: array
          items:
            $ref: "#/components/schemas/RefundView"
      required:
      - order
      - refunds
    ChangedOrders:
      type: object
      properties:
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedOrder"
        cursor:
          type: string
        hasMore:
          type: boolean
      required:
      - changes
      - cursor
      - hasMore
    ChangedPayment:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        capturedAt:
          type: string
          format: date-time
        reference:
          type: string
        status:
          type: string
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
      required:
      - amount
      - status
      - test
    ChangedProduct:
      type: object
      properties:
        abv:
          type:
          - number
          - "null"
        advertised:
          type: boolean
        allergens:
          type:
          - string
          - "null"
        allergensFr:
          type:
          - string
          - "null"
        allergensKo:
          type:
          - string
          - "null"
        available:
          type: integer
          format: int32
        barcode:
          type:
          - string
          - "null"
        bottleMl:
          type: integer
          format: int32
        carbohydrate:
          type:
          - number
          - "null"
        country:
          type: string
        description:
          type:
          - string
          - "null"
        descriptionFr:
          type:
          - string
          - "null"
        descriptionKo:
          type:
          - string
          - "null"
        energyKcal:
          type:
          - integer
          - "null"
          format: int32
        energyKj:
          type:
          - integer
          - "null"
          format: int32
        featured:
          type: boolean
        forSale:
          type: boolean
        grapes:
          type: array
          items:
            type: string
        id:
          type: string
          format: uuid
        ingredients:
          type:
          - string
          - "null"
        ingredientsFr:
          type:
          - string
          - "null"
        ingredientsKo:
          type:
          - string
          - "null"
        localized:
          $ref: "#/components/schemas/Localized"
        lwin:
          type:
          - string
          - "null"
        name:
          type: string
        nameFr:
          type:
          - string
          - "null"
        nameKo:
          type:
          - string
          - "null"
        nonVintage:
          type: boolean
        openOrders:
          type: array
          items:
            type: string
            format: uuid
        packSize:
          type: integer
          format: int32
        pairings:
          type: array
          items:
            type: string
        photo:
          type:
          - string
          - "null"
        photos:
          type: array
          items:
            type: string
        price:
          type: integer
          format: int64
        priceBefore:
          type:
          - integer
          - "null"
          format: int64
        producer:
          type: string
        producerFr:
          type:
          - string
          - "null"
        producerKo:
          type:
          - string
          - "null"
        region:
          type: string
        scores:
          type: array
          items:
            $ref: "#/components/schemas/Score"
        sku:
          type:
          - string
          - "null"
        status:
          type: string
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        sugars:
          type:
          - number
          - "null"
        tastingNote:
          type:
          - string
          - "null"
        tastingNoteFr:
          type:
          - string
          - "null"
        tastingNoteKo:
          type:
          - string
          - "null"
        title:
          type: string
        titleFr:
          type: string
        titleKo:
          type: string
        type:
          type: string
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
        waiting:
          type: integer
          format: int32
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
      properties:
        detail:
          type: string
        holds:
          type: boolean
        name:
          type: string
        offenders:
          $ref: "#/components/schemas/Offenders"
        ruleId:
          type: string
        title:
          $ref: "#/components/schemas/LocalizedText"
      required:
      - detail
      - holds
      - name
      - ruleId
      - title
    CheckedList:
      type: object
      properties:
        rows:
          type: array
          items:
            $ref: "#/components/schemas/CheckedRow"
      required:
      - rows
    CheckedRow:
      type: object
      properties:
        customerId:
          type: string
          format: uuid
        email:
          type: string
        fault:
          type: string
          enum:
          - NO_ADDRESS
          - NO_MEMBER
          - NOT_CONFIRMED
          - REPEATED
          - NO_QUANTITY
        name:
          type: string
        quantities:
          type: array
          items:
            type: integer
            format: int32
        quantity:
          type: integer
          format: int32
        row:
          type: integer
          format: int32
      required:
      - email
      - row
    Checklist:
      type: object
      properties:
        gaps:
          type: array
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
            - AGE_CHECK
            - WAYS_TO_PAY
            - TRIAL_ORDER
        missingParticulars:
          type: array
          items:
            type: string
        settings:
          $ref: "#/components/schemas/ShopSettings"
        trialOrder:
          $ref: "#/components/schemas/TrialOrder"
        withdrawalDaysMin:
          type: integer
          format: int32
      required:
      - gaps
      - missingParticulars
      - settings
      - withdrawalDaysMin
    CheckoutOptions:
      type: object
      properties:
        stores:
          type: array
          items:
            $ref: "#/components/schemas/Store"
        ways:
          type: array
          items:
            $ref: "#/components/schemas/OrderWay"
      required:
      - stores
      - ways
    Choice:
      type: object
      properties:
        en:
          type: string
        fr:
          type: string
        ko:
          type: string
        wines:
          type: integer
          format: int32
      required:
      - en
      - ko
      - wines
    Choices:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Choice"
        total:
          type: integer
          format: int32
      required:
      - content
      - total
    ChosenRepair:
      type: object
      properties:
        name:
          type: string
          pattern: "^(?:[A-Z_]{1,50})$"
        service:
          type: string
          maxLength: 50
          minLength: 1
          pattern: ^\s*\S
        version:
          type: string
          pattern: "^(?:[0-9a-f]{16})$"
      required:
      - name
      - service
      - version
    ClaimLinkRequest:
      type: object
      properties:
        customerId:
          type: string
          format: uuid
        email:
          type: string
          format: email
          maxLength: 254
    ClaimResponse:
      type: object
      properties:
        couponCode:
          type: string
        outcome:
          type: string
          enum:
          - ASSIGNED
          - WAITING
        position:
          type: integer
          format: int64
      required:
      - outcome
    ClaimToken:
      type: object
      properties:
        token:
          type: string
          format: password
      required:
      - token
    ClockOffset:
      type: object
      properties:
        aheadMillis:
          type: integer
          format: int64
        server:
          type: string
      required:
      - aheadMillis
      - server
    CloseCampaign:
      type: object
      properties:
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: "^(?:\\P{Cc}*)$"
        revoke:
          type: boolean
      required:
      - reason
    Closure:
      type: object
      properties:
        from:
          type: string
          format: date-time
        message:
          $ref: "#/components/schemas/LocalizedText"
        until:
          type: string
          format: date-time
      required:
      - from
      - message
      - until
    ClosureMessage:
      type: object
      properties:
        en:
          type: string
          maxLength: 300
          minLength: 1
          pattern: ^\s*\S
        fr:
          type: string
          maxLength: 300
          minLength: 1
          pattern: ^\s*\S
        ko:
          type: string
          maxLength: 300
          minLength: 1
          pattern: ^\s*\S
      required:
      - en
      - ko
    ClosureView:
      type: object
      properties:
        closed:
          type: boolean
        closure:
          $ref: "#/components/schemas/Closure"
      required:
      - closed
    Code:
      type: object
      properties:
        code:
          type: string
          format: password
      required:
      - code
    ColumnReading:
      type: object
      properties:
        field:
          type: string
        highest:
          type: string
        lowest:
          type: string
        questions:
          type: array
          items:
            $ref: "#/components/schemas/ReadingQuestion"
        title:
          type: string
      required:
      - field
      - questions
      - title
    CompletedDrafts:
      type: object
      properties:
        created:
          type: integer
          format: int32
        duplicates:
          type: integer
          format: int32
        incomplete:
          type: integer
          format: int32
      required:
      - created
      - duplicates
      - incomplete
    Conditions:
      type: object
      properties:
        deliveryCost:
          type: integer
          format: int64
        deliveryFreeFrom:
          type: integer
          format: int64
        export:
          type: boolean
        vatPercent:
          type: number
        withdrawalDays:
          type: integer
          format: int32
      required:
      - deliveryCost
      - withdrawalDays
    Confirmation:
      type: object
      properties:
        token:
          type: string
          format: password
      required:
      - token
    ConsentStatement:
      type: object
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
        givenUntil:
          type: string
          format: date
        givenWhere:
          type: string
      required:
      - at
      - by
      - givenUntil
      - givenWhere
    Contact:
      type: object
      properties:
        email:
          type: string
        locale:
          type: string
        name:
          type: string
      required:
      - email
      - locale
      - name
    Correction:
      type: object
      properties:
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: -1000000
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - quantity
      - reason
    CounterPayment:
      type: object
      properties:
        amount:
          type: integer
          format: int64
          exclusiveMinimum: 0
        id:
          type: string
          format: uuid
        means:
          type: string
          enum:
          - CASH
          - CARD
          - TRANSFER
      required:
      - amount
      - id
      - means
    CountryRules:
      type: object
      properties:
        country:
          type: string
        currency:
          type: string
        invoiceYears:
          type: integer
          format: int32
        invoices:
          type: boolean
        minimumAge:
          type: integer
          format: int32
        pricePerLitre:
          type: boolean
        vatPercent:
          type: number
        withdrawalDaysMin:
          type: integer
          format: int32
        zone:
          type: string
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
      properties:
        country:
          type: string
        refunded:
          $ref: "#/components/schemas/ShippedVolume"
        sent:
          $ref: "#/components/schemas/ShippedVolume"
      required:
      - country
      - refunded
      - sent
    CreateCampaign:
      type: object
      properties:
        discount:
          $ref: "#/components/schemas/Discount"
        minimumSubtotal:
          type: integer
          format: int64
          minimum: 0
        name:
          type: string
          maxLength: 200
          minLength: 1
          pattern: "^(?:\\P{Cc}*)$"
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
        validFrom:
          type: string
          format: date-time
        validUntil:
          type: string
          format: date-time
      required:
      - discount
      - name
      - quantity
      - validUntil
    CreatedApiKey:
      type: object
      properties:
        expiresAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        key:
          type: string
          format: password
        name:
          type: string
        roles:
          type: array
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
      properties:
        code:
          type: string
          format: password
        email:
          type: string
          maxLength: 254
          minLength: 1
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
      required:
      - email
      - password
    CustomerClaim:
      type: object
      properties:
        campaignId:
          type: string
          format: uuid
        name:
          type: string
        orderId:
          type: string
          format: uuid
        position:
          type: integer
          format: int32
        validUntil:
          type: string
          format: date-time
      required:
      - campaignId
      - name
      - validUntil
    CustomerGroup:
      type: object
      properties:
        consenting:
          type: integer
          format: int32
        id:
          type: string
          format: uuid
        members:
          type: integer
          format: int32
        name:
          type: string
      required:
      - consenting
      - id
      - members
      - name
    CustomerLimits:
      type: object
      properties:
        bottlesMax:
          type: integer
          format: int32
        lapsedOrdersMax:
          type: integer
          format: int32
        pause:
          type: string
          format: duration
        reservedUnitsMax:
          type: integer
          format: int32
      required:
      - bottlesMax
      - lapsedOrdersMax
      - pause
      - reservedUnitsMax
    CustomerNote:
      type: object
      properties:
        note:
          type: string
          maxLength: 2000
          minLength: 0
          pattern: "^(?:[\\P{Cc}\\s]*)$"
      required:
      - note
    CustomerRecord:
      type: object
      properties:
        advertising:
          type: array
          items:
            $ref: "#/components/schemas/AdvertisingChoice"
        block:
          $ref: "#/components/schemas/AccountBlock"
        consentStatement:
          $ref: "#/components/schemas/ConsentStatement"
        groups:
          type: array
          items:
            type: string
        importedAt:
          type: string
          format: date-time
        note:
          type: string
      required:
      - advertising
      - groups
    CustomerRemark:
      type: object
      properties:
        count:
          type: integer
          format: int32
        leftOut:
          type: boolean
        remark:
          type: string
          enum:
          - NO_ADDRESS
          - REPEATED
          - LEFT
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
          - GROUP_LEFT_OUT
          - NOTE_LEFT_OUT
        rows:
          type: array
          items:
            $ref: "#/components/schemas/NamedRow"
      required:
      - count
      - leftOut
      - remark
      - rows
    CustomerSales:
      type: object
      properties:
        customerId:
          type: string
          format: uuid
        email:
          type: string
        figures:
          $ref: "#/components/schemas/SalesFigures"
        name:
          type: string
      required:
      - customerId
      - figures
    CustomerWebhook:
      type: object
      properties:
        data:
          $ref: "#/components/schemas/AboutCustomer"
        timestamp:
          type: string
          format: date-time
        type:
          type: string
          enum:
          - customer.deleted
      required:
      - data
      - timestamp
      - type
    DatabaseState:
      type: object
      properties:
        differingClocks:
          type: array
          items:
            $ref: "#/components/schemas/ClockOffset"
        rewind:
          $ref: "#/components/schemas/Rewind"
        service:
          type: string
      required:
      - differingClocks
      - service
    Databases:
      type: object
      properties:
        databases:
          type: array
          items:
            $ref: "#/components/schemas/DatabaseState"
        unavailable:
          type: array
          items:
            type: string
      required:
      - databases
      - unavailable
    DaySales:
      type: object
      properties:
        day:
          type: string
          format: date
        figures:
          $ref: "#/components/schemas/SalesFigures"
        startsAt:
          type: string
          format: date-time
      required:
      - day
      - figures
      - startsAt
    DeadLetterPage:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/DeadLetterView"
        page:
          $ref: "#/components/schemas/Page"
        unavailable:
          type: array
          items:
            type: string
      required:
      - content
      - page
      - unavailable
    DeadLetterView:
      type: object
      properties:
        actions:
          type: array
          items:
            $ref: "#/components/schemas/Action"
        at:
          type: string
          format: date-time
        attempts:
          type: integer
          format: int32
        consumer:
          type: string
        error:
          type: string
        id:
          type: string
          format: uuid
        key:
          type: string
        messageId:
          type: string
        payload:
          type: string
        service:
          type: string
        status:
          type: string
          enum:
          - WAITING
          - REDRIVEN
          - DISCARDED
        topic:
          type: string
        type:
          type: string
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
      properties:
        status:
          type: string
          enum:
          - OPEN
          - LOST
          - CLOSED
      required:
      - status
    DeliveryForm:
      type: object
      properties:
        cost:
          type: integer
          format: int64
          maximum: 1000000000
          minimum: 0
          x-money: true
        countries:
          type: array
          items:
            type: string
          maxItems: 250
          minItems: 0
        freeFrom:
          type: integer
          format: int64
          maximum: 1000000000
          minimum: 0
          x-money: true
        offered:
          type: boolean
        zones:
          type: array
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
      properties:
        deliveryId:
          type: string
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
      required:
      - deliveryId
      - productId
      - quantity
    DeliveryOffer:
      type: object
      properties:
        cost:
          type: integer
          format: int64
        countries:
          type: array
          items:
            type: string
        freeFrom:
          type: integer
          format: int64
        offered:
          type: boolean
        zones:
          type: array
          items:
            $ref: "#/components/schemas/DeliveryZone"
      required:
      - cost
      - countries
      - offered
      - zones
    DeliveryPrice:
      type: object
      properties:
        cost:
          type: integer
          format: int64
        upTo:
          type: integer
          format: int32
      required:
      - cost
    DeliveryQuery:
      type: object
      properties:
        bottles:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 0
        country:
          type: string
          maxLength: 2
          minLength: 0
        orderId:
          type: string
          format: uuid
        postalCode:
          type: string
          maxLength: 20
          minLength: 0
        subtotal:
          type: integer
          format: int64
          minimum: 0
    DeliveryQuote:
      type: object
      properties:
        cost:
          type: integer
          format: int64
        export:
          type: boolean
        freeFrom:
          type: integer
          format: int64
      required:
      - cost
    DeliveryZone:
      type: object
      properties:
        countries:
          type: array
          items:
            type: string
        freeFrom:
          type: integer
          format: int64
        name:
          type: string
        postalCodes:
          type: array
          items:
            type: string
        prices:
          type: array
          items:
            $ref: "#/components/schemas/DeliveryPrice"
        vat:
          $ref: "#/components/schemas/ZoneVat"
      required:
      - countries
      - postalCodes
      - prices
    DirectPayment:
      type: object
      properties:
        entries:
          type: array
          items:
            $ref: "#/components/schemas/MoneyEntry"
        inDoubt:
          type: boolean
        missing:
          type: integer
          format: int64
        received:
          type: integer
          format: int64
        reinstatedAs:
          type: string
          format: uuid
        reinstates:
          type: string
          format: uuid
        surplus:
          type: integer
          format: int64
        way:
          type: string
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      required:
      - missing
      - received
      - surplus
      - way
    DirectoryEntry:
      type: object
      properties:
        consenting:
          type: boolean
        email:
          type: string
        groups:
          type: array
          items:
            type: string
            format: uuid
        id:
          type: string
          format: uuid
        name:
          type: string
        note:
          type: string
        unclaimed:
          type: boolean
      required:
      - consenting
      - email
      - groups
      - id
      - name
      - unclaimed
    Discard:
      type: object
      properties:
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    Discount:
      type: object
      properties:
        max:
          type: integer
          format: int64
          minimum: 1
        type:
          type: string
          enum:
          - AMOUNT
          - PERCENT
        value:
          type: integer
          format: int64
          minimum: 1
      required:
      - type
      - value
    DraftCompletion:
      type: object
      properties:
        bottleMl:
          type: integer
          format: int32
          maximum: 30000
          minimum: 20
        country:
          type: string
          maxLength: 100
          minLength: 0
        ids:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 200
          minItems: 1
        name:
          type: string
          maxLength: 200
          minLength: 0
        packSize:
          type: integer
          format: int32
          maximum: 99
          minimum: 1
        price:
          type: integer
          format: int64
          maximum: 1000000000
          minimum: 1
        producer:
          type: string
          maxLength: 200
          minLength: 0
        publish:
          type: boolean
        type:
          type: string
          enum:
          - RED
          - WHITE
          - ROSE
          - SPARKLING
          - DESSERT
          - FORTIFIED
        vintage:
          type: string
          pattern: "^(?:(18|19|20)[0-9]{2}|NV)$"
      required:
      - ids
    DraftSelection:
      type: object
      properties:
        ids:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 200
          minItems: 1
      required:
      - ids
    EarlierAddress:
      type: object
      properties:
        address:
          $ref: "#/components/schemas/Address"
        id:
          type: string
          format: uuid
        note:
          type: string
      required:
      - address
      - id
    EditAgeForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/AgeForm"
      required:
      - basedOn
      - value
    EditDeliveryForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/DeliveryForm"
      required:
      - basedOn
      - value
    EditInvoicingForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/InvoicingForm"
      required:
      - basedOn
      - value
    EditLanguagesForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/LanguagesForm"
      required:
      - basedOn
      - value
    EditLegalTextForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/LegalTextForm"
      required:
      - basedOn
      - value
    EditLimitsForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/LimitsForm"
      required:
      - basedOn
      - value
    EditLookForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/LookForm"
      required:
      - basedOn
      - value
    EditMerchantForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/MerchantForm"
      required:
      - basedOn
      - value
    EditOpeningForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/OpeningForm"
      required:
      - basedOn
      - value
    EditPickupForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/PickupForm"
      required:
      - basedOn
      - value
    EditRegionForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/RegionForm"
      required:
      - basedOn
      - value
    EditTimesToPayForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/TimesToPayForm"
      required:
      - basedOn
      - value
    EditVatForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/VatForm"
      required:
      - basedOn
      - value
    EditWaysToPayForm:
      type: object
      properties:
        basedOn:
          type: integer
          format: int64
          minimum: 0
        value:
          $ref: "#/components/schemas/WaysToPayForm"
      required:
      - basedOn
      - value
    EndLogin:
      type: object
      properties:
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
    Enrolment:
      type: object
      properties:
        qrCode:
          type: string
        secret:
          type: string
        uri:
          type: string
      required:
      - qrCode
      - secret
      - uri
    EntryItem:
      type: object
      properties:
        lost:
          type: integer
          format: int32
        orderId:
          type: string
          format: uuid
        place:
          type: integer
          format: int32
        position:
          type: integer
          format: int64
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        won:
          type: integer
          format: int32
      required:
      - productId
      - quantity
    EntryView:
      type: object
      properties:
        acceptsFewer:
          type: boolean
        drawAt:
          type: string
          format: date-time
        excluded:
          type: boolean
        exclusionReason:
          type: string
        items:
          type: array
          items:
            $ref: "#/components/schemas/EntryItem"
        lotReceipt:
          type: string
        number:
          type: integer
          format: int64
        orderId:
          type: string
          format: uuid
        outcome:
          type: string
          enum:
          - ADMITTED
          - WAITING
          - QUEUED
          - IN_LOTTERY
        position:
          type: integer
          format: int64
        receipt:
          type: string
        retryAfter:
          type: integer
          format: int64
        ticket:
          type: string
      required:
      - outcome
    EventChange:
      type: object
      properties:
        arrivalsPerSecond:
          type:
          - integer
          - "null"
          format: int32
        ballot:
          $ref: "#/components/schemas/BallotForm"
        endsAt:
          type: string
          format: date-time
        items:
          type: array
          items:
            $ref: "#/components/schemas/NewEventItem"
          maxItems: 12
          minItems: 1
          x-nullable: true
        message:
          type:
          - string
          - "null"
        minimumBottles:
          type:
          - integer
          - "null"
          format: int32
        name:
          type: string
          maxLength: 200
          minLength: 0
          pattern: "^(?:\\P{Cc}*[^\\s\\p{Cc}]\\P{Cc}*)$"
        paymentWindow:
          type:
          - string
          - "null"
          format: duration
        perCustomer:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
        price:
          type:
          - integer
          - "null"
          format: int64
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
        safeguards:
          oneOf:
          - $ref: "#/components/schemas/Safeguards"
          - type: "null"
        startsAt:
          type: string
          format: date-time
        tiers:
          type:
          - array
          - "null"
          items:
            $ref: "#/components/schemas/Tier"
          x-nullable: true
        waitingLine:
          type: boolean
        waysToPay:
          type:
          - array
          - "null"
          items:
            $ref: "#/components/schemas/WayForm"
          x-nullable: true
    EventItem:
      type: object
      properties:
        calledOff:
          type: string
        missing:
          type: integer
          format: int32
        perCustomer:
          type: integer
          format: int32
        price:
          type: integer
          format: int64
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        remaining:
          type: integer
          format: int64
        status:
          type: string
          enum:
          - SCHEDULED
          - OPEN
          - SOLD_OUT
          - PAUSED
          - CLOSED
        tiers:
          type: array
          items:
            $ref: "#/components/schemas/Tier"
        unpaid:
          type: integer
          format: int64
        waiting:
          type: integer
          format: int64
      required:
      - perCustomer
      - productId
      - quantity
      - remaining
      - status
      - waiting
    EventStory:
      type: object
      properties:
        picture:
          type: string
        text:
          $ref: "#/components/schemas/LocalizedText"
    EventView:
      type: object
      properties:
        arrivalsPerSecond:
          type: integer
          format: int32
        available:
          type: integer
          format: int32
        ballot:
          $ref: "#/components/schemas/BallotView"
        calledOff:
          type: string
        endsAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        items:
          type: array
          items:
            $ref: "#/components/schemas/EventItem"
        kind:
          type: string
          enum:
          - RELEASE
          - ALLOCATION
          - BALLOT
        lotteryHash:
          type: string
        minimumBottles:
          type: integer
          format: int32
        missing:
          type: integer
          format: int32
        name:
          type: string
        now:
          type: string
          format: date-time
        paymentWindow:
          type: string
          format: duration
        perCustomer:
          type: integer
          format: int32
        price:
          type:
          - integer
          - "null"
          format: int64
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        reason:
          type: string
        remaining:
          type: integer
          format: int64
        safeguards:
          $ref: "#/components/schemas/Safeguards"
        startsAt:
          type: string
          format: date-time
        status:
          type: string
          enum:
          - SCHEDULED
          - OPEN
          - SOLD_OUT
          - PAUSED
          - CLOSED
        tiers:
          type: array
          items:
            $ref: "#/components/schemas/Tier"
        unpaid:
          type: integer
          format: int64
        waiting:
          type: integer
          format: int64
        waitingLine:
          type: boolean
        waysToPay:
          type: array
          items:
            $ref: "#/components/schemas/OfferedWay"
      required:
      - endsAt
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
      - waitingLine
    ExampleRow:
      type: object
      properties:
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedCell"
        row:
          type: integer
          format: int32
        wine:
          type: object
          additionalProperties:
            type: string
      required:
      - changes
      - row
      - wine
    FailedPhoto:
      type: object
      properties:
        address:
          type: string
        httpStatus:
          type: integer
          format: int32
        productId:
          type: string
          format: uuid
        reason:
          type: string
          enum:
          - NOT_AN_ADDRESS
          - ADDRESS_NOT_ALLOWED
          - UNREACHABLE
          - TIMED_OUT
          - REFUSED
          - TOO_LARGE
          - UNREADABLE
          - TOO_MANY_PHOTOS
          - INTERRUPTED
        title:
          type: string
      required:
      - address
      - productId
      - reason
      - title
    FileColumn:
      type: object
      properties:
        examples:
          type: array
          items:
            type: string
        number:
          type: integer
          format: int32
        title:
          type: string
      required:
      - examples
      - number
      - title
    FileField:
      type: object
      properties:
        column:
          type: integer
          format: int32
        name:
          type: string
        required:
          type: boolean
      required:
      - name
      - required
    FilePreview:
      type: object
      properties:
        columns:
          type: array
          items:
            $ref: "#/components/schemas/FileColumn"
        fields:
          type: array
          items:
            $ref: "#/components/schemas/FileField"
        remembered:
          type: boolean
        rows:
          type: integer
          format: int32
        titleRow:
          type: integer
          format: int32
        topRows:
          type: array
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
      properties:
        number:
          type: integer
          format: int32
        text:
          type: string
      required:
      - number
      - text
    Finding:
      type: object
      properties:
        acknowledgement:
          $ref: "#/components/schemas/Acknowledgement"
        detail:
          type: string
        foundAt:
          type: string
          format: date-time
        holdsOrder:
          type: boolean
        id:
          type: string
          format: uuid
        repair:
          $ref: "#/components/schemas/RepairRun"
        resolvedAt:
          type: string
          format: date-time
        rule:
          type: string
        ruleId:
          type: string
        status:
          type: string
          enum:
          - OPEN
          - ACKNOWLEDGED
          - RESOLVED
        subject:
          type: string
        subjectKind:
          type: string
          enum:
          - ORDER
          - WINE
          - SALE
          - CAMPAIGN
          - MEMBER
          - MAIL
          - ANNOUNCEMENT
          - REPLENISHMENT
          - SERVICE
        title:
          $ref: "#/components/schemas/LocalizedText"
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
      properties:
        checks:
          type: array
          items:
            $ref: "#/components/schemas/Check"
        percentDone:
          type: integer
          format: int32
        ranAt:
          type: string
          format: date-time
      required:
      - checks
    Forgotten:
      type: object
      properties:
        email:
          type: string
          format: email
          maxLength: 254
      required:
      - email
    FoundAddress:
      type: object
      properties:
        landLot:
          type: string
        latin:
          type: string
        line1:
          type: string
        postalCode:
          type: string
      required:
      - line1
      - postalCode
    FoundAddresses:
      type: object
      properties:
        addresses:
          type: array
          items:
            $ref: "#/components/schemas/FoundAddress"
        total:
          type: integer
          format: int32
      required:
      - addresses
      - total
    FoundCustomer:
      type: object
      properties:
        email:
          type: string
        id:
          type: string
          format: uuid
        name:
          type: string
        phone:
          type: string
        recipient:
          type: string
      required:
      - email
      - id
      - name
      - phone
      - recipient
    FoundProducts:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Product"
        match:
          type: string
          enum:
          - EXACT
          - NEAR
          - PARTIAL
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    FromOrder:
      type: object
      properties:
        orderId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
      required:
      - orderId
      - quantity
    FromSale:
      type: object
      properties:
        eventId:
          type: string
          format: uuid
        promised:
          type: boolean
        quantity:
          type: integer
          format: int32
      required:
      - eventId
      - promised
      - quantity
    Fulfilment:
      type: object
      properties:
        address:
          $ref: "#/components/schemas/Address"
        note:
          type: string
        storeId:
          type: string
          format: uuid
        type:
          type: string
          enum:
          - PICKUP
          - DELIVERY
      required:
      - type
    GroupChange:
      type: object
      properties:
        add:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 1000
          minItems: 0
          x-nullable: true
        remove:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 1000
          minItems: 0
          x-nullable: true
    GroupInvitations:
      type: object
      properties:
        invited:
          type: integer
          format: int32
        invitedBefore:
          type: integer
          format: int32
        refusing:
          type: integer
          format: int32
      required:
      - invited
      - invitedBefore
      - refusing
    GroupMember:
      type: object
      properties:
        email:
          type: string
        id:
          type: string
          format: uuid
        name:
          type: string
      required:
      - email
      - id
      - name
    GroupName:
      type: object
      properties:
        name:
          type: string
          maxLength: 60
          minLength: 0
      required:
      - name
    HandOver:
      type: object
      properties:
        code:
          type: string
          maxLength: 20
          minLength: 1
          pattern: ^\s*\S
        identityChecked:
          type: boolean
        payment:
          $ref: "#/components/schemas/CounterPayment"
      required:
      - code
      - identityChecked
    Holder:
      type: object
      properties:
        customerId:
          type: string
          format: uuid
        number:
          type: integer
          format: int64
        orderId:
          type: string
          format: uuid
        orderStatus:
          type: string
        paymentDueAt:
          type: string
          format: date-time
        quantity:
          type: integer
          format: int32
        since:
          type: string
          format: date-time
      required:
      - customerId
      - number
      - orderId
      - orderStatus
      - quantity
      - since
    Identification:
      type: object
      properties:
        token:
          type: string
          format: password
      required:
      - token
    IdentificationWindow:
      type: object
      properties:
        parameters:
          type: object
          additionalProperties:
            type: string
      required:
      - parameters
    ImportDraft:
      type: object
      properties:
        id:
          type: string
          format: uuid
        remarks:
          type: array
          items:
            $ref: "#/components/schemas/ImportRemark"
        row:
          type: integer
          format: int32
        wine:
          type: object
          additionalProperties:
            type: string
      required:
      - id
      - remarks
      - row
      - wine
    ImportDrafts:
      type: object
      properties:
        drafts:
          type: array
          items:
            $ref: "#/components/schemas/ImportDraft"
        total:
          type: integer
          format: int32
      required:
      - drafts
      - total
    ImportJob:
      type: object
      properties:
        changed:
          type: integer
          format: int32
        created:
          type: integer
          format: int32
        drafts:
          type: integer
          format: int32
        endedAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        incomplete:
          type: integer
          format: int32
        kept:
          type: integer
          format: int32
        leftOut:
          type: integer
          format: int32
        photos:
          type: integer
          format: int32
        startedAt:
          type: string
          format: date-time
        status:
          type: string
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
        undone:
          type: integer
          format: int32
        waiting:
          type: integer
          format: int32
      required:
      - changed
      - created
      - drafts
      - id
      - incomplete
      - kept
      - leftOut
      - photos
      - startedAt
      - status
      - unchanged
      - undone
      - waiting
    ImportPreview:
      type: object
      properties:
        changed:
          type: integer
          format: int32
        created:
          type: integer
          format: int32
        examples:
          type: array
          items:
            $ref: "#/components/schemas/ExampleRow"
        incomplete:
          type: integer
          format: int32
        leftOut:
          type: integer
          format: int32
        readings:
          type: array
          items:
            $ref: "#/components/schemas/ColumnReading"
        remarked:
          type: array
          items:
            $ref: "#/components/schemas/RemarkedRow"
        unchanged:
          type: integer
          format: int32
        withPhotos:
          type: integer
          format: int32
        withoutSize:
          type: integer
          format: int32
      required:
      - changed
      - created
      - examples
      - incomplete
      - leftOut
      - readings
      - remarked
      - unchanged
      - withPhotos
      - withoutSize
    ImportRemark:
      type: object
      properties:
        code:
          type: string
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
        fault:
          type: boolean
        field:
          type: string
        message:
          type: string
        value:
          type: string
      required:
      - code
      - fault
      - field
      - message
      - value
    Imported:
      type: object
      properties:
        changed:
          type: integer
          format: int32
        columnsLeftOut:
          type: array
          items:
            type: string
        created:
          type: integer
          format: int32
        rows:
          type: array
          items:
            $ref: "#/components/schemas/ImportedRow"
        unchanged:
          type: integer
          format: int32
        warnings:
          type: array
          items:
            $ref: "#/components/schemas/InvalidCell"
      required:
      - changed
      - columnsLeftOut
      - created
      - rows
      - unchanged
      - warnings
    ImportedCustomers:
      type: object
      properties:
        added:
          type: integer
          format: int32
        consents:
          type: integer
          format: int32
        remarks:
          type: array
          items:
            $ref: "#/components/schemas/CustomerRemark"
        unchanged:
          type: integer
          format: int32
        updated:
          type: integer
          format: int32
      required:
      - added
      - consents
      - remarks
      - unchanged
      - updated
    ImportedParcel:
      type: object
      properties:
        order:
          type: string
        orderId:
          type: string
          format: uuid
        orderStatus:
          type: string
          enum:
          - PENDING
          - RESERVED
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
        trackingNumber:
          type: string
      required:
      - order
      - result
      - row
      - trackingNumber
    ImportedPhotos:
      type: object
      properties:
        failed:
          type: integer
          format: int32
        failures:
          type: array
          items:
            $ref: "#/components/schemas/FailedPhoto"
        skipped:
          type: integer
          format: int32
        stored:
          type: integer
          format: int32
        waiting:
          type: integer
          format: int32
      required:
      - failed
      - failures
      - skipped
      - stored
      - waiting
    ImportedRow:
      type: object
      properties:
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedCell"
        id:
          type: string
          format: uuid
        name:
          type: string
        producer:
          type: string
        row:
          type: integer
          format: int32
        vintage:
          type: integer
          format: int32
      required:
      - name
      - producer
      - row
    ImportedShipments:
      type: object
      properties:
        columnsLeftOut:
          type: array
          items:
            type: string
        rows:
          type: array
          items:
            $ref: "#/components/schemas/ImportedParcel"
        shipped:
          type: integer
          format: int64
      required:
      - columnsLeftOut
      - rows
      - shipped
    InvalidCell:
      type: object
      properties:
        field:
          type: string
        message:
          type: string
        row:
          type: integer
          format: int32
      required:
      - field
      - message
      - row
    Invitation:
      type: object
      properties:
        email:
          type: string
          format: email
          maxLength: 254
        role:
          type: string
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
      properties:
        attempts:
          type: integer
          format: int32
        error:
          type: string
        nextAttemptAt:
          type: string
          format: date-time
        orderId:
          type: string
          format: uuid
      required:
      - attempts
      - error
      - nextAttemptAt
      - orderId
    InvoiceStatus:
      type: object
      properties:
        dataLoss:
          $ref: "#/components/schemas/LostInvoices"
        enabled:
          type: boolean
        failing:
          type: integer
          format: int64
        failures:
          type: array
          items:
            $ref: "#/components/schemas/InvoiceFailure"
        withMissingLetters:
          type: array
          items:
            $ref: "#/components/schemas/InvoiceView"
      required:
      - enabled
      - failing
      - failures
      - withMissingLetters
    InvoiceView:
      type: object
      properties:
        buyer:
          type: string
        corrects:
          type: string
        customerId:
          type: string
          format: uuid
        date:
          type: string
          format: date
        erased:
          type: boolean
        id:
          type: string
          format: uuid
        issuedAt:
          type: string
          format: date-time
        kind:
          type: string
          enum:
          - INVOICE
          - CREDIT_NOTE
        missingLetters:
          type: string
        number:
          type: string
        orderId:
          type: string
          format: uuid
        reason:
          type: string
          enum:
          - PAYMENT
          - REFUND
          - CHARGEBACK
          - CORRECTION
          - VAT_CHANGE
          - BUYER_CHANGE
        test:
          type: boolean
        total:
          type: integer
          format: int64
        vat:
          type: integer
          format: int64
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
      properties:
        data:
          $ref: "#/components/schemas/AboutInvoice"
        timestamp:
          type: string
          format: date-time
        type:
          type: string
          enum:
          - invoice.issued
      required:
      - data
      - timestamp
      - type
    Invoicing:
      type: object
      properties:
        closingText:
          $ref: "#/components/schemas/LocalizedText"
        enabled:
          type: boolean
        periods:
          type: array
          items:
            $ref: "#/components/schemas/InvoicingPeriod"
        prefix:
          type: string
        retentionYears:
          type: integer
          format: int32
        vatNumber:
          type: string
      required:
      - enabled
      - periods
      - retentionYears
    InvoicingForm:
      type: object
      properties:
        closingText:
          $ref: "#/components/schemas/ShortText"
        enabled:
          type: boolean
        prefix:
          type: string
          maxLength: 10
          minLength: 0
        retentionYears:
          type: integer
          format: int32
          maximum: 30
          minimum: 5
        vatNumber:
          type: string
          maxLength: 30
          minLength: 0
      required:
      - enabled
    InvoicingPeriod:
      type: object
      properties:
        from:
          type: string
          format: date-time
        until:
          type: string
          format: date-time
      required:
      - from
    IssueCoupons:
      type: object
      properties:
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
      required:
      - quantity
    ItemProgress:
      type: object
      properties:
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        stage:
          type: string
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
      properties:
        perCustomer:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
    KeptWine:
      type: object
      properties:
        fields:
          type: array
          items:
            type: string
        id:
          type: string
          format: uuid
        reason:
          type: string
          enum:
          - ORDERED
          - IN_SALE
          - EDITED
          - STOCK_CHANGED
          - REORDERED
          - SKU_TAKEN
        title:
          type: string
      required:
      - fields
      - id
      - reason
      - title
    LanguagesForm:
      type: object
      properties:
        offered:
          type: array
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
      properties:
        amount:
          type: integer
          format: int64
          exclusiveMinimum: 0
          maximum: 1000000000000
        id:
          type: string
          format: uuid
        means:
          type: string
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
      properties:
        address:
          $ref: "#/components/schemas/BillingAddress"
    Leave:
      type: object
      properties:
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
      required:
      - password
    Leftover:
      type: object
      properties:
        releaseId:
          type: string
          format: uuid
        to:
          type: string
          enum:
          - SALE
          - RELEASE
          - STAFF
      required:
      - to
    LegalText:
      type: object
      properties:
        earlierVersions:
          type: array
          items:
            type: string
        text:
          $ref: "#/components/schemas/Translations"
        version:
          type: string
      required:
      - earlierVersions
      - text
      - version
    LegalTextForm:
      type: object
      properties:
        en:
          type: string
          maxLength: 60000
          minLength: 1
          pattern: ^\s*\S
        fr:
          type: string
          maxLength: 40000
          minLength: 1
          pattern: ^\s*\S
        ko:
          type: string
          maxLength: 40000
          minLength: 1
          pattern: ^\s*\S
      required:
      - en
      - ko
    LegalTextView:
      type: object
      properties:
        text:
          $ref: "#/components/schemas/Translations"
        version:
          type: string
        versions:
          type: array
          items:
            type: string
      required:
      - text
      - version
      - versions
    LegalTexts:
      type: object
      properties:
        privacy:
          $ref: "#/components/schemas/LegalText"
        terms:
          $ref: "#/components/schemas/LegalText"
    Lift:
      type: object
      properties:
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    LimitsForm:
      type: object
      properties:
        bottlesMax:
          type: integer
          format: int32
          maximum: 100000
          minimum: 0
        lapsedOrdersMax:
          type: integer
          format: int32
          maximum: 1000
          minimum: 0
        pause:
          type: string
          format: duration
          x-maximum: PT168H
          x-minimum: PT1M
        reservedUnitsMax:
          type: integer
          format: int32
          maximum: 100000
          minimum: 1
      required:
      - bottlesMax
      - lapsedOrdersMax
      - pause
      - reservedUnitsMax
    Line:
      type: object
      properties:
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
        shownPrice:
          type: integer
          format: int64
          minimum: 0
      required:
      - productId
      - quantity
    LineView:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        discount:
          type: integer
          format: int64
        name:
          type: string
        nameFr:
          type: string
        nameKo:
          type: string
        packSize:
          type: integer
          format: int32
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        shownPrice:
          type: integer
          format: int64
        unitPrice:
          type: integer
          format: int64
      required:
      - amount
      - discount
      - productId
      - quantity
      - unitPrice
    Listed:
      type: object
      properties:
        acknowledged:
          type: boolean
        amount:
          type: integer
          format: int64
        foundAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        kind:
          type: string
          enum:
          - UNKNOWN_HERE
          - MONEY_MISSING
          - MONEY_RETURNED
          - MONEY_LEFT
          - AMOUNT_DIFFERS
          - CURRENCY_DIFFERS
        providerAmount:
          type: integer
          format: int64
        providerReference:
          type: string
        providerStatus:
          type: string
          enum:
          - NONE
          - AUTHORIZED
          - CAPTURED
          - RETURNED
        status:
          type: string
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
      - id
      - kind
      - providerAmount
      - providerStatus
    ListedCustomer:
      type: object
      properties:
        account:
          $ref: "#/components/schemas/Account"
        spending:
          $ref: "#/components/schemas/Spending"
      required:
      - account
      - spending
    ListedShare:
      type: object
      properties:
        customerId:
          type: string
          format: uuid
        declined:
          type: boolean
        email:
          type: string
        given:
          type: integer
          format: int32
        granted:
          type: integer
          format: int32
        items:
          type: array
          items:
            $ref: "#/components/schemas/ShareView"
        name:
          type: string
        orders:
          type: array
          items:
            $ref: "#/components/schemas/ShareOrder"
        quantity:
          type: integer
          format: int32
        taken:
          type: integer
          format: int32
        wished:
          type: integer
          format: int32
      required:
      - customerId
      - declined
      - given
      - granted
      - orders
      - quantity
      - taken
      - wished
    Localized:
      type: object
      properties:
        en:
          $ref: "#/components/schemas/Names"
        fr:
          $ref: "#/components/schemas/Names"
        ko:
          $ref: "#/components/schemas/Names"
      required:
      - en
      - ko
    LocalizedText:
      type: object
      description: A text by language.
      properties:
        en:
          type: string
        fr:
          type: string
        ko:
          type: string
      required:
      - en
      - ko
    LogView:
      type: object
      properties:
        actor:
          type: string
        at:
          type: string
          format: date-time
        attempt:
          type: integer
          format: int32
        commandId:
          type: string
        direction:
          type: string
          enum:
          - FORWARD
          - COMPENSATE
        kind:
          type: string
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
        messageType:
          type: string
        note:
          type: string
        reason:
          type: string
          enum:
          - STOCK_OUT
          - COUPON_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_COUNTER
        state:
          type: string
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
      required:
      - at
      - kind
      - state
    LoggedAction:
      type: object
      properties:
        action:
          type: string
          enum:
          - ALLOTTED
          - LISTED
          - UNLISTED
          - OPENED
          - TAKEN
          - DECLINED
          - WISHED
          - REMINDED
          - ENDED
          - GRANTED
          - GIVEN
          - RETURNED
        at:
          type: string
          format: date-time
        customerId:
          type: string
          format: uuid
        number:
          type: integer
          format: int64
        orderId:
          type: string
          format: uuid
        orderStatus:
          type: string
          enum:
          - PENDING
          - RESERVED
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
        staff:
          type: string
      required:
      - action
      - at
      - number
      - quantity
    Login:
      type: object
      properties:
        active:
          type: boolean
        at:
          type: string
          format: date-time
        current:
          type: boolean
        endedAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        provider:
          type: string
        renewedAt:
          type: string
          format: date-time
        userAgent:
          type: string
      required:
      - active
      - at
      - current
      - id
    LoginProvider:
      type: object
      properties:
        id:
          type: string
        name:
          type: string
        nameKo:
          type: string
      required:
      - id
      - name
      - nameKo
    Look:
      type: object
      properties:
        accent:
          type: string
        intro:
          $ref: "#/components/schemas/Translations"
        logo:
          type: string
        name:
          type: string
        picture:
          type: string
      required:
      - name
    LookForm:
      type: object
      properties:
        accent:
          type: string
          pattern: "^(?:#[0-9a-fA-F]{6})$"
        intro:
          $ref: "#/components/schemas/ShortText"
        logo:
          type: string
          maxLength: 80
          minLength: 0
        name:
          type: string
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
        picture:
          type: string
          maxLength: 80
          minLength: 0
      required:
      - name
    Lookup:
      type: object
      properties:
        emails:
          type: array
          items:
            type: string
          maxItems: 1000
          minItems: 0
          x-nullable: true
        ids:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 1000
          minItems: 0
          x-nullable: true
    LostInvoices:
      type: object
      properties:
        from:
          type: string
          format: date-time
        lastNumber:
          type: string
        until:
          type: string
          format: date-time
      required:
      - from
      - until
    LotReceipt:
      type: object
      properties:
        receipt:
          type: string
      required:
      - receipt
    MailPreview:
      type: object
      properties:
        html:
          type: string
        subject:
          type: string
        text:
          type: string
      required:
      - html
      - subject
      - text
    MailSummary:
      type: object
      properties:
        attempts:
          type: integer
          format: int32
        cause:
          type: string
        createdAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        kind:
          type: string
        language:
          type: string
        lastError:
          type: string
        recipient:
          type: string
        sentAt:
          type: string
          format: date-time
        status:
          type: string
          enum:
          - WAITING_FOR_ADDRESS
          - PENDING
          - SENDING
          - SENT
          - FAILED
          - IN_DOUBT
          - WITHDRAWN
          - SUPPRESSED
          - RECIPIENT_LEFT
        subject:
          type: string
      required:
      - attempts
      - cause
      - createdAt
      - id
      - kind
      - status
    MailTest:
      type: object
      properties:
        bounced:
          type: boolean
        last:
          $ref: "#/components/schemas/MailSummary"
        provider:
          type: string
          enum:
          - NONE
          - SIMULATOR
          - SES
          - SMTP
      required:
      - bounced
      - provider
    MailText:
      type: object
      properties:
        text:
          type: string
      required:
      - text
    MatchingMembers:
      type: object
      properties:
        ids:
          type: array
          items:
            type: string
            format: uuid
        total:
          type: integer
          format: int64
      required:
      - ids
      - total
    Merchant:
      type: object
      properties:
        address:
          type: string
        businessNumber:
          type: string
        email:
          type: string
        mailOrderNumber:
          type: string
        name:
          type: string
        phone:
          type: string
        representative:
          type: string
    MerchantForm:
      type: object
      properties:
        address:
          type: string
          maxLength: 300
          minLength: 0
        businessNumber:
          type: string
          maxLength: 60
          minLength: 0
        email:
          type: string
          format: email
          maxLength: 254
          minLength: 0
        mailOrderNumber:
          type: string
          maxLength: 60
          minLength: 0
        name:
          type: string
          maxLength: 100
          minLength: 0
          pattern: "^(?:[^\\x00-\\x1f]*)$"
        phone:
          type: string
          maxLength: 40
          minLength: 0
        representative:
          type: string
          maxLength: 100
          minLength: 0
    Message: {}
    MessageView:
      type: object
      properties:
        message:
          $ref: "#/components/schemas/Message"
        messageId:
          type: string
        messageType:
          type: string
        topic:
          type: string
      required:
      - message
      - messageId
      - messageType
      - topic
    Minute:
      type: object
      properties:
        at:
          type: string
          format: date-time
        cancelled:
          type: integer
          format: int64
        notPaidInTime:
          type: integer
          format: int64
        outOfStock:
          type: integer
          format: int64
        paid:
          type: integer
          format: int64
      required:
      - at
      - cancelled
      - notPaidInTime
      - outOfStock
      - paid
    MissingTerm:
      type: object
      properties:
        kind:
          type: string
          enum:
          - COUNTRY
          - REGION
          - GRAPE
          - FOOD
          - CRITIC
        name:
          type: string
        wines:
          type: integer
          format: int32
      required:
      - kind
      - name
      - wines
    MoneyEntry:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        at:
          type: string
          format: date-time
        by:
          type: string
        id:
          type: string
          format: uuid
        kind:
          type: string
          enum:
          - RECEIVED
          - GIVEN_BACK
        means:
          type: string
          enum:
          - CASH
          - CARD
          - TRANSFER
        withdrawnAt:
          type: string
          format: date-time
        withdrawnBy:
          type: string
      required:
      - amount
      - at
      - by
      - id
      - kind
      - means
    MovementView:
      type: object
      properties:
        at:
          type: string
          format: date-time
        id:
          type: integer
          format: int64
        kind:
          type: string
          enum:
          - INITIAL
          - RECEIVED
          - SOLD
          - RETURNED
          - CORRECTED
          - COUNTER
          - SHORT
        quantity:
          type: integer
          format: int32
        reason:
          type: string
        recordedBy:
          type: string
        reference:
          type: string
      required:
      - at
      - id
      - kind
      - quantity
      - reference
    NamedRow:
      type: object
      properties:
        email:
          type: string
        row:
          type: integer
          format: int32
      required:
      - email
      - row
    Names:
      type: object
      properties:
        country:
          type: string
        critics:
          type: array
          items:
            type: string
        grapes:
          type: array
          items:
            type: string
        pairings:
          type: array
          items:
            type: string
        region:
          type: string
      required:
      - country
      - critics
      - grapes
      - pairings
      - region
    NewAcknowledgement:
      type: object
      properties:
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    NewAddress:
      type: object
      properties:
        country:
          type: string
          pattern: "^(?:[A-Z]{2})$"
        line1:
          type: string
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        line2:
          type: string
          maxLength: 200
          minLength: 0
        phone:
          type: string
          maxLength: 40
          minLength: 1
          pattern: ^\s*\S
        postalCode:
          type: string
          maxLength: 20
          minLength: 0
        recipient:
          type: string
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        town:
          type: string
          maxLength: 100
          minLength: 0
      required:
      - line1
      - phone
      - recipient
    NewAnnouncementTest:
      type: object
      properties:
        address:
          type: string
          format: email
          maxLength: 254
          minLength: 1
          pattern: ^\s*\S
        language:
          type: string
          enum:
          - KO
          - EN
      required:
      - address
      - language
    NewApiKey:
      type: object
      properties:
        expiresAt:
          type: string
          format: date-time
        name:
          type: string
          maxLength: 100
          minLength: 1
        roles:
          type: array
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
    NewCallOff:
      type: object
      properties:
        message:
          type: string
          maxLength: 500
          minLength: 1
          pattern: "^(?:[\\P{Cc}\\r\\n]*)$"
      required:
      - message
    NewClosure:
      type: object
      properties:
        from:
          type: string
          format: date-time
        message:
          $ref: "#/components/schemas/ClosureMessage"
        until:
          type: string
          format: date-time
      required:
      - message
      - until
    NewDeadline:
      type: object
      properties:
        until:
          type: string
          format: date-time
      required:
      - until
    NewEntry:
      type: object
      properties:
        acceptsFewer:
          type: boolean
        items:
          type: array
          items:
            $ref: "#/components/schemas/WantedItem"
          x-nullable: true
        quantity:
          type: integer
          format: int32
          minimum: 1
    NewEvent:
      type: object
      properties:
        arrivalsPerSecond:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 0
        ballot:
          $ref: "#/components/schemas/BallotForm"
        endsAt:
          type: string
          format: date-time
        items:
          type: array
          items:
            $ref: "#/components/schemas/NewEventItem"
          maxItems: 12
          minItems: 1
          x-nullable: true
        kind:
          type: string
          enum:
          - RELEASE
          - ALLOCATION
          - BALLOT
        leftover:
          $ref: "#/components/schemas/Leftover"
        message:
          type: string
          maxLength: 2000
          minLength: 0
        minimumBottles:
          type: integer
          format: int32
          maximum: 999
          minimum: 0
        name:
          type: string
          maxLength: 200
          minLength: 1
          pattern: "^(?:\\P{Cc}*)$"
        paymentWindow:
          type: string
          format: duration
        perCustomer:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
        price:
          type: integer
          format: int64
          maximum: 1000000000000
          minimum: 1
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
        safeguards:
          $ref: "#/components/schemas/Safeguards"
        startsAt:
          type: string
          format: date-time
        story:
          $ref: "#/components/schemas/StoryForm"
        tiers:
          type: array
          items:
            $ref: "#/components/schemas/Tier"
          maxItems: 10
          minItems: 0
          x-nullable: true
        waitingLine:
          type: boolean
        waysToPay:
          type: array
          items:
            $ref: "#/components/schemas/WayForm"
          x-nullable: true
      required:
      - endsAt
      - name
      - startsAt
    NewEventItem:
      type: object
      properties:
        perCustomer:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
        price:
          type: integer
          format: int64
          maximum: 1000000000000
          minimum: 1
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
        tiers:
          type: array
          items:
            $ref: "#/components/schemas/ItemTier"
          maxItems: 10
          minItems: 0
          x-nullable: true
      required:
      - productId
      - quantity
    NewExclusion:
      type: object
      properties:
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: "^(?:[\\P{Cc}\\r\\n]*)$"
      required:
      - reason
    NewFulfilment:
      type: object
      properties:
        address:
          $ref: "#/components/schemas/NewAddress"
        note:
          type: string
          maxLength: 200
          minLength: 0
        storeId:
          type: string
          format: uuid
        type:
          type: string
          enum:
          - PICKUP
          - DELIVERY
      required:
      - type
    NewGrant:
      type: object
      properties:
        email:
          type: string
          maxLength: 254
          minLength: 1
          pattern: ^\s*\S
        quantity:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
      required:
      - email
      - quantity
    NewMoneyEntry:
      type: object
      properties:
        acceptDifference:
          type: boolean
        amount:
          type: integer
          format: int64
          exclusiveMinimum: 0
          maximum: 1000000000000
        id:
          type: string
          format: uuid
        kind:
          type: string
          enum:
          - RECEIVED
          - GIVEN_BACK
        means:
          type: string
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
      properties:
        confirmedAge:
          type: integer
          format: int32
          maximum: 25
          minimum: 18
        couponCode:
          type: string
          maxLength: 64
          minLength: 1
        fulfilment:
          $ref: "#/components/schemas/NewFulfilment"
        lines:
          type: array
          items:
            $ref: "#/components/schemas/Line"
          maxItems: 20
          minItems: 1
        termsVersion:
          type: string
          maxLength: 40
          minLength: 1
        whenOutOfStock:
          type: string
          enum:
          - CANCEL
          - RESERVE
      required:
      - lines
    NewPasskey:
      type: object
      properties:
        attestationObject:
          type: string
          maxLength: 8192
          minLength: 1
          pattern: ^\s*\S
        challenge:
          type: string
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        clientDataJSON:
          type: string
          maxLength: 2048
          minLength: 1
          pattern: ^\s*\S
        name:
          type: string
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^\\x00-\\x1f]*)$"
      required:
      - attestationObject
      - challenge
      - clientDataJSON
      - name
    NewPriceChange:
      type: object
      properties:
        ids:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 6000
          minItems: 1
        rule:
          $ref: "#/components/schemas/PriceRule"
      required:
      - ids
      - rule
    NewProduct:
      type: object
      properties:
        abv:
          type: number
          maximum: 60
          minimum: 0
        adManagerEmail:
          type: string
          format: email
          maxLength: 254
          minLength: 0
        advertised:
          type: boolean
        allergens:
          type: string
          maxLength: 200
          minLength: 0
        allergensFr:
          type: string
          maxLength: 200
          minLength: 0
        allergensKo:
          type: string
          maxLength: 200
          minLength: 0
        barcode:
          type: string
          pattern: "^(?:\\d{8}|\\d{12,14})$"
        bottleMl:
          type: integer
          format: int32
          maximum: 30000
          minimum: 20
        carbohydrate:
          type: number
          maximum: 100
          minimum: 0
        country:
          type: string
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        description:
          type: string
          maxLength: 4000
          minLength: 0
        descriptionFr:
          type: string
          maxLength: 4000
          minLength: 0
        descriptionKo:
          type: string
          maxLength: 4000
          minLength: 0
        energyKcal:
          type: integer
          format: int32
          maximum: 1000
          minimum: 0
        energyKj:
          type: integer
          format: int32
          maximum: 4000
          minimum: 0
        featured:
          type: boolean
        forSale:
          type: boolean
        grapes:
          type: array
          items:
            type: string
            maxLength: 60
            minLength: 0
          maxItems: 20
          minItems: 0
          x-nullable: true
        ingredients:
          type: string
          maxLength: 4000
          minLength: 0
        ingredientsFr:
          type: string
          maxLength: 4000
          minLength: 0
        ingredientsKo:
          type: string
          maxLength: 4000
          minLength: 0
        initialStock:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 0
        lwin:
          type: string
          pattern: "^(?:\\d{7}|\\d{11}|\\d{16}|\\d{18})$"
        name:
          type: string
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        nameFr:
          type: string
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        nameKo:
          type: string
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        nonVintage:
          type: boolean
        packSize:
          type: integer
          format: int32
          maximum: 99
          minimum: 1
        pairings:
          type: array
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
          maximum: 1000000000
          minimum: 1
        producer:
          type: string
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        producerFr:
          type: string
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        producerKo:
          type: string
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        region:
          type: string
          maxLength: 100
          minLength: 0
        reorderPoint:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 0
        reorderQuantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
        scores:
          type: array
          items:
            $ref: "#/components/schemas/Score"
          maxItems: 10
          minItems: 0
          x-nullable: true
        sku:
          type: string
          maxLength: 60
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        status:
          type: string
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        stockManagerEmail:
          type: string
          format: email
          maxLength: 254
          minLength: 0
        sugars:
          type: number
          maximum: 100
          minimum: 0
        tastingNote:
          type: string
          maxLength: 4000
          minLength: 0
        tastingNoteFr:
          type: string
          maxLength: 4000
          minLength: 0
        tastingNoteKo:
          type: string
          maxLength: 4000
          minLength: 0
        type:
          type: string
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
      properties:
        besideWithdrawals:
          type: boolean
        lines:
          type: array
          items:
            $ref: "#/components/schemas/RequestedLine"
          maxItems: 20
          minItems: 1
        returnReason:
          type: string
          enum:
          - CHANGED_MIND
          - DAMAGED
          - FAULTY
          - WRONG_WINE
      required:
      - lines
    NewRefund:
      type: object
      properties:
        amount:
          type: integer
          format: int64
          minimum: 1
        besideWithdrawals:
          type: boolean
        forDelivery:
          type: boolean
        forProductId:
          type: string
          format: uuid
        lines:
          type: array
          items:
            $ref: "#/components/schemas/RequestedLine"
          maxItems: 20
          minItems: 1
          x-nullable: true
        message:
          type: string
          maxLength: 500
          minLength: 0
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
        restock:
          type: boolean
        returnReason:
          type: string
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
      properties:
        lines:
          type: array
          items:
            $ref: "#/components/schemas/RequestedLine"
          maxItems: 20
          minItems: 1
      required:
      - lines
    NewShare:
      type: object
      properties:
        email:
          type: string
        quantities:
          type: array
          items:
            type: integer
            format: int32
          x-nullable: true
        quantity:
          type: integer
          format: int32
      required:
      - email
    NewShipment:
      type: object
      properties:
        carrier:
          type: string
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
        moreTrackingNumbers:
          type: array
          items:
            type: string
            maxLength: 100
            minLength: 0
          maxItems: 49
          minItems: 0
          x-nullable: true
        refuseUsedNumbers:
          type: boolean
        trackingNumber:
          type: string
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
      required:
      - carrier
      - trackingNumber
    NewTerm:
      type: object
      properties:
        en:
          type: string
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^,]*)$"
        fr:
          type: string
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^,]*)$"
        kind:
          type: string
          enum:
          - COUNTRY
          - REGION
          - GRAPE
          - FOOD
          - CRITIC
        ko:
          type: string
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^,]*)$"
        others:
          type: array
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
          maxLength: 60
          minLength: 0
      required:
      - en
      - kind
      - ko
    NewTestMail:
      type: object
      properties:
        address:
          type: string
          format: email
          maxLength: 254
          minLength: 1
          pattern: ^\s*\S
        language:
          type: string
          enum:
          - KO
          - EN
      required:
      - address
      - language
    NewUnpaidLimit:
      type: object
      properties:
        bottlesMax:
          type: integer
          format: int32
          maximum: 100000
          minimum: 1
      required:
      - bottlesMax
    NewWish:
      type: object
      properties:
        quantity:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
      required:
      - quantity
    NewWriteOff:
      type: object
      properties:
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - quantity
      - reason
    Note:
      type: object
      properties:
        reason:
          type: string
          maxLength: 500
          minLength: 0
    OfOrder:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        id:
          type: string
        openedAt:
          type: string
          format: date-time
        orderId:
          type: string
          format: uuid
        reason:
          type: string
        respondBy:
          type: string
          format: date-time
        status:
          type: string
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
      properties:
        named:
          type: array
          items:
            type: string
        total:
          type: integer
          format: int64
        violations:
          type: array
          items:
            $ref: "#/components/schemas/Violation"
      required:
      - named
      - total
      - violations
    Offered:
      type: object
      properties:
        delivery:
          type: boolean
        deliveryCost:
          type: integer
          format: int64
        deliveryFreeFrom:
          type: integer
          format: int64
        deliveryVaries:
          type: boolean
        pickup:
          type: boolean
      required:
      - delivery
      - deliveryCost
      - deliveryVaries
      - pickup
    OfferedRepair:
      type: object
      properties:
        name:
          type: string
        service:
          type: string
        steps:
          type: array
          items:
            $ref: "#/components/schemas/RepairStep"
        title:
          $ref: "#/components/schemas/LocalizedText"
        version:
          type: string
      required:
      - name
      - service
      - steps
      - title
      - version
    OfferedRepairs:
      type: object
      properties:
        repairs:
          type: array
          items:
            $ref: "#/components/schemas/OfferedRepair"
        unavailable:
          type: array
          items:
            type: string
      required:
      - repairs
      - unavailable
    OfferedShare:
      type: object
      properties:
        declined:
          type: boolean
        quantity:
          type: integer
          format: int32
        removed:
          type: boolean
      required:
      - declined
      - quantity
      - removed
    OfferedWay:
      type: object
      properties:
        groupIds:
          type: array
          items:
            type: string
            format: uuid
        way:
          type: string
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      required:
      - groupIds
      - way
    Open:
      type: object
      properties:
        sagas:
          type: integer
          format: int64
        state:
          type: string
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
      required:
      - sagas
      - state
      - stuck
    Opening:
      type: object
      properties:
        open:
          type: boolean
      required:
      - open
    OpeningForm:
      type: object
      properties:
        open:
          type: boolean
      required:
      - open
    OrderInvoices:
      type: object
      properties:
        addressChangeable:
          type: boolean
        billingAddress:
          $ref: "#/components/schemas/BillingAddress"
        invoices:
          type: array
          items:
            $ref: "#/components/schemas/InvoiceView"
        pending:
          type: boolean
      required:
      - addressChangeable
      - invoices
      - pending
    OrderView:
      type: object
      properties:
        addressChangedAt:
          type: string
          format: date-time
        bought:
          type: array
          items:
            $ref: "#/components/schemas/BoughtLine"
        boxId:
          type: string
          format: uuid
        cancellationMessage:
          type: string
        cancellationNote:
          type: string
        conditions:
          $ref: "#/components/schemas/Conditions"
        confirmedAge:
          type: integer
          format: int32
        contentsChangedAt:
          type: string
          format: date-time
        couponCode:
          type: string
        couponLapsed:
          type: boolean
        customerId:
          type: string
          format: uuid
        deliveryCost:
          type: integer
          format: int64
        directPayment:
          $ref: "#/components/schemas/DirectPayment"
        discount:
          type: integer
          format: int64
        eventId:
          type: string
          format: uuid
        fulfilment:
          $ref: "#/components/schemas/Fulfilment"
        hold:
          type: string
          enum:
          - TEST_PAYMENT
          - DISPUTE
          - CHARGEBACK
          - REVIEW
          - IN_DOUBT
          - SHORT
          - UNPAID
        id:
          type: string
          format: uuid
        keptForBox:
          type: integer
          format: int64
        lines:
          type: array
          items:
            $ref: "#/components/schemas/LineView"
        minimumBottles:
          type: integer
          format: int32
        packedAt:
          type: string
          format: date-time
        paymentDueAt:
          type: string
          format: date-time
        pickup:
          $ref: "#/components/schemas/PickupView"
        pickupCode:
          type: string
        placedAt:
          type: string
          format: date-time
        placedBy:
          type: string
        position:
          type: integer
          format: int32
        reason:
          type: string
          enum:
          - STOCK_OUT
          - COUPON_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_COUNTER
        refunded:
          type: boolean
        replaces:
          type: string
          format: uuid
        shipment:
          $ref: "#/components/schemas/Shipment"
        status:
          type: string
          enum:
          - PENDING
          - RESERVED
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
        termsVersion:
          type: string
        total:
          type: integer
          format: int64
        updatedAt:
          type: string
          format: date-time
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
    OrderWay:
      type: object
      properties:
        way:
          type: string
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
        within:
          type: string
          format: duration
      required:
      - way
    OrderWays:
      type: object
      properties:
        account:
          $ref: "#/components/schemas/BankAccount"
        qrCode:
          $ref: "#/components/schemas/PaymentQrCode"
        reference:
          type: string
        ways:
          type: array
          items:
            $ref: "#/components/schemas/OrderWay"
      required:
      - ways
    OrderWebhook:
      type: object
      properties:
        data:
          $ref: "#/components/schemas/AboutOrder"
        timestamp:
          type: string
          format: date-time
        type:
          type: string
          enum:
          - order.waiting
          - order.accepted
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
      properties:
        calledOff:
          type: string
        declined:
          type: boolean
        endsAt:
          type: string
          format: date-time
        eventId:
          type: string
          format: uuid
        given:
          type: integer
          format: int32
        granted:
          type: integer
          format: int32
        items:
          type: array
          items:
            $ref: "#/components/schemas/OwnItem"
        message:
          type: string
        minimumBottles:
          type: integer
          format: int32
        name:
          type: string
        orders:
          type: array
          items:
            $ref: "#/components/schemas/ShareOrder"
        price:
          type: integer
          format: int64
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        status:
          type: string
          enum:
          - OPEN
          - GRANTING
          - CLOSED
        story:
          $ref: "#/components/schemas/EventStory"
        taken:
          type: integer
          format: int32
        wished:
          type: integer
          format: int32
      required:
      - declined
      - endsAt
      - eventId
      - given
      - granted
      - name
      - orders
      - price
      - productId
      - quantity
      - status
      - taken
      - wished
    OwnCoupon:
      type: object
      properties:
        campaignId:
          type: string
          format: uuid
        code:
          type: string
        discount:
          $ref: "#/components/schemas/Discount"
        minimumSubtotal:
          type: integer
          format: int64
        used:
          type: boolean
        usedByOrder:
          type: string
          format: uuid
        validFrom:
          type: string
          format: date-time
        validUntil:
          type: string
          format: date-time
      required:
      - campaignId
      - code
      - discount
      - minimumSubtotal
      - used
      - validUntil
    OwnItem:
      type: object
      properties:
        calledOff:
          type: string
        declined:
          type: boolean
        given:
          type: integer
          format: int32
        granted:
          type: integer
          format: int32
        orders:
          type: array
          items:
            $ref: "#/components/schemas/ShareOrder"
        price:
          type: integer
          format: int64
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        status:
          type: string
          enum:
          - OPEN
          - GRANTING
          - CLOSED
        taken:
          type: integer
          format: int32
        wished:
          type: integer
          format: int32
      required:
      - declined
      - given
      - granted
      - orders
      - price
      - productId
      - quantity
      - status
      - taken
      - wished
    OwnTerm:
      type: object
      properties:
        en:
          type: string
        fr:
          type: string
        id:
          type: string
          format: uuid
        kind:
          type: string
          enum:
          - COUNTRY
          - REGION
          - GRAPE
          - FOOD
          - CRITIC
        ko:
          type: string
        others:
          type: array
          items:
            type: string
        under:
          type: string
      required:
      - en
      - id
      - kind
      - ko
      - others
    OwnWish:
      type: object
      properties:
        granted:
          type: integer
          format: int32
        orderId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
      required:
      - quantity
    Page:
      type: object
      properties:
        number:
          type: integer
          format: int32
        size:
          type: integer
          format: int32
        totalElements:
          type: integer
          format: int64
        totalPages:
          type: integer
          format: int64
      required:
      - number
      - size
      - totalElements
      - totalPages
    PageOfAllocationView:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/AllocationView"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfAnnouncementView:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/AnnouncementView"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfApiKey:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/ApiKey"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfBankTransferView:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/BankTransferView"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfCampaign:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Campaign"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfEventView:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/EventView"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfFinding:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Finding"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfHolder:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Holder"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfInvoiceView:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/InvoiceView"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfListed:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Listed"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfListedCustomer:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/ListedCustomer"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfLoggedAction:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/LoggedAction"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfMailSummary:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/MailSummary"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfMissingTerm:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/MissingTerm"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfMovementView:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/MovementView"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfOfOrder:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/OfOrder"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfOrderView:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/OrderView"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfOwnCoupon:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/OwnCoupon"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfOwnTerm:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/OwnTerm"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfPastEntry:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/PastEntry"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfPriceChange:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/PriceChange"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfPriceChangeLine:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/PriceChangeLine"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfRefund:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Refund"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfRelatedEntry:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/RelatedEntry"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfReplenishment:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Replenishment"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfRoleChange:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/RoleChange"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfSagaView:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/SagaView"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfSecondPayment:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/SecondPayment"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfSettingsChange:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/SettingsChange"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfStaffMember:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/StaffMember"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfSuppression:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Suppression"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfWebhookDelivery:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/WebhookDelivery"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfWinner:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Winner"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfWish:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Wish"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PageOfWithdrawal:
      type: object
      properties:
        content:
          type: array
          items:
            $ref: "#/components/schemas/Withdrawal"
        page:
          $ref: "#/components/schemas/Page"
      required:
      - content
      - page
    PaidOrders:
      type: object
      properties:
        oldestPaidAt:
          type: string
          format: date-time
        onHold:
          type: integer
          format: int64
        packed:
          type: integer
          format: int64
        ready:
          type: integer
          format: int64
        toPack:
          type: integer
          format: int64
      required:
      - onHold
      - packed
      - ready
      - toPack
    Parcel:
      type: object
      properties:
        trackingNumber:
          type: string
        trackingUrl:
          type: string
      required:
      - trackingNumber
    Participation:
      type: object
      properties:
        attempts:
          type: array
          items:
            $ref: "#/components/schemas/Attempt"
        calledOff:
          type: string
        endsAt:
          type: string
          format: date-time
        eventId:
          type: string
          format: uuid
        granted:
          type: integer
          format: int32
        isOver:
          type: boolean
        name:
          type: string
        opensAt:
          type: string
          format: date-time
        orders:
          type: array
          items:
            $ref: "#/components/schemas/OrderView"
        quantity:
          type: integer
          format: int32
        share:
          $ref: "#/components/schemas/OfferedShare"
        wished:
          type: integer
          format: int32
      required:
      - attempts
      - endsAt
      - eventId
      - granted
      - isOver
      - name
      - opensAt
      - orders
      - quantity
      - wished
    Passkey:
      type: object
      properties:
        createdAt:
          type: string
          format: date-time
        credentialId:
          type: string
        id:
          type: string
          format: uuid
        lastUsedAt:
          type: string
          format: date-time
        name:
          type: string
      required:
      - createdAt
      - credentialId
      - id
      - name
    PasskeyAssertion:
      type: object
      properties:
        authenticatorData:
          type: string
          maxLength: 1024
          minLength: 1
          pattern: ^\s*\S
        challenge:
          type: string
          maxLength: 200
          minLength: 1
          pattern: ^\s*\S
        clientDataJSON:
          type: string
          maxLength: 2048
          minLength: 1
          pattern: ^\s*\S
        credentialId:
          type: string
          maxLength: 1364
          minLength: 1
          pattern: "^(?:[A-Za-z0-9_-]*)$"
        signature:
          type: string
          maxLength: 1024
          minLength: 1
          pattern: ^\s*\S
        userHandle:
          type: string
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
      properties:
        challenge:
          type: string
        rpId:
          type: string
      required:
      - challenge
      - rpId
    PasskeyOptions:
      type: object
      properties:
        algorithms:
          type: array
          items:
            type: integer
            format: int64
        challenge:
          type: string
        rpId:
          type: string
        userHandle:
          type: string
      required:
      - algorithms
      - challenge
      - rpId
      - userHandle
    PasskeyProof:
      type: object
      properties:
        code:
          type: string
          format: password
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
    PasskeyRemoval:
      type: object
      properties:
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
    Password:
      type: object
      properties:
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
      required:
      - password
    PasswordAndCode:
      type: object
      properties:
        code:
          type: string
          format: password
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
      required:
      - code
      - password
    PastEntry:
      type: object
      properties:
        at:
          type: string
          format: date-time
        customerId:
          type: string
          format: uuid
        id:
          type: string
          format: uuid
        number:
          type: integer
          format: int64
        orderId:
          type: string
          format: uuid
        outcome:
          type: string
      required:
      - at
      - customerId
      - id
      - outcome
    PaymentQrCode:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        image:
          type: string
      required:
      - amount
      - image
    PaymentRequest:
      type: object
      properties:
        method:
          type: string
          enum:
          - CARD
        shownTotal:
          type: integer
          format: int64
        token:
          type: string
          maxLength: 2000
          minLength: 1
          pattern: ^\s*\S
      required:
      - method
      - token
    PaymentSession:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        parameters:
          type: object
          additionalProperties:
            type: string
        url:
          type: string
          format: uri
      required:
      - amount
      - url
    PaymentWebhook:
      type: object
      properties:
        data:
          $ref: "#/components/schemas/AboutMoney"
        timestamp:
          type: string
          format: date-time
        type:
          type: string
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
      properties:
        attempts:
          type: integer
          format: int32
        commandId:
          type: string
        direction:
          type: string
          enum:
          - FORWARD
          - COMPENSATE
        step:
          type: string
      required:
      - attempts
      - commandId
      - direction
      - step
    PickupForm:
      type: object
      properties:
        collectWithin:
          type: string
          format: duration
          x-maximum: PT2160H
          x-minimum: PT24H
        offered:
          type: boolean
        stores:
          type: array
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
      properties:
        collectWithin:
          type: string
          format: duration
        offered:
          type: boolean
        removedStores:
          type: array
          items:
            $ref: "#/components/schemas/PickupStore"
        stores:
          type: array
          items:
            $ref: "#/components/schemas/PickupStore"
      required:
      - collectWithin
      - offered
      - removedStores
      - stores
    PickupStore:
      type: object
      properties:
        address:
          $ref: "#/components/schemas/Translations"
        closed:
          type: boolean
        hours:
          $ref: "#/components/schemas/Translations"
        id:
          type: string
          format: uuid
        licence:
          type: string
        name:
          $ref: "#/components/schemas/Translations"
      required:
      - address
      - closed
      - hours
      - id
      - licence
      - name
    PickupView:
      type: object
      properties:
        collectBy:
          type: string
          format: date-time
        collectedAt:
          type: string
          format: date-time
        handedOverBy:
          type: string
        storeId:
          type: string
          format: uuid
      required:
      - collectBy
      - storeId
    Place:
      type: object
      properties:
        storeId:
          type: string
          format: uuid
    PlacePreview:
      type: object
      properties:
        valid:
          type: boolean
        zone:
          type: integer
          format: int32
      required:
      - valid
    PoolAudit:
      type: object
      properties:
        database:
          $ref: "#/components/schemas/Side"
        drift:
          type: integer
          format: int64
        poolId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int64
        redis:
          $ref: "#/components/schemas/Side"
      required:
      - database
      - drift
      - poolId
      - quantity
      - redis
    PoolSecond:
      type: object
      properties:
        at:
          type: string
          format: date-time
        counts:
          type: object
          additionalProperties:
            type: integer
            format: int64
      required:
      - at
      - counts
    PoolStatistics:
      type: object
      properties:
        series:
          type: array
          items:
            $ref: "#/components/schemas/PoolSecond"
        totals:
          type: object
          additionalProperties:
            type: integer
            format: int64
      required:
      - series
      - totals
    PostalCodeRange:
      type: object
      properties:
        first:
          type: string
        last:
          type: string
      required:
      - first
      - last
    PostalCodeReading:
      type: object
      properties:
        level:
          type: string
          enum:
          - PREFIX
          - AREA
          - DISTRICT
          - SECTOR
        range:
          $ref: "#/components/schemas/PostalCodeRange"
        typed:
          type: string
      required:
      - typed
    PreviewView:
      type: object
      properties:
        action:
          type: string
          enum:
          - RETRY
          - CANCEL
          - PAUSE
          - RESUME
        orderId:
          type: string
          format: uuid
        paused:
          type: boolean
        pendingCommand:
          $ref: "#/components/schemas/Pending"
        reason:
          type: string
          enum:
          - STOCK_OUT
          - COUPON_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_COUNTER
        sends:
          type: array
          items:
            $ref: "#/components/schemas/MessageView"
        state:
          type: string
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
        undoesThen:
          type: array
          items:
            type: string
        version:
          type: integer
          format: int64
      required:
      - action
      - orderId
      - paused
      - sends
      - state
      - undoesThen
      - version
    PriceChange:
      type: object
      properties:
        appliedAt:
          type: string
          format: date-time
        appliedBy:
          type: string
        changed:
          type: integer
          format: int32
        createdAt:
          type: string
          format: date-time
        createdBy:
          type: string
        id:
          type: string
          format: uuid
        kept:
          type: integer
          format: int32
        leftOut:
          type: integer
          format: int32
        rule:
          $ref: "#/components/schemas/PriceRule"
        status:
          type: string
          enum:
          - PREVIEW
          - APPLIED
          - UNDONE
        undone:
          type: integer
          format: int32
        undoneAt:
          type: string
          format: date-time
        undoneBy:
          type: string
      required:
      - changed
      - createdAt
      - createdBy
      - id
      - kept
      - leftOut
      - rule
      - status
      - undone
    PriceChangeLine:
      type: object
      properties:
        currentPrice:
          type: integer
          format: int64
        inSale:
          type: boolean
        newPrice:
          type: integer
          format: int64
        oldPrice:
          type: integer
          format: int64
        outcome:
          type: string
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
        status:
          type: string
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        title:
          $ref: "#/components/schemas/LocalizedText"
      required:
      - inSale
      - oldPrice
      - outcome
      - productId
      - title
    PriceRule:
      type: object
      properties:
        amount:
          type: integer
          format: int64
          maximum: 1000000000
          minimum: -1000000000
        ending:
          type: integer
          format: int64
          maximum: 1000000
          minimum: 0
        perBottle:
          type: boolean
        percent:
          type: number
          maximum: 1000
          minimum: -99.99
        roundTo:
          type: integer
          format: int64
          maximum: 1000000
          minimum: 1
    Problem:
      type: object
      properties:
        code:
          type: string
        detail:
          type: string
        errors:
          type: array
          items:
            type: object
            properties:
              field:
                type: string
              message:
                type: string
        instance:
          type: string
        status:
          type: integer
        title:
          type: string
        type:
          type: string
      required:
      - code
      - status
    Product:
      type: object
      properties:
        abv:
          type:
          - number
          - "null"
        advertised:
          type: boolean
        allergens:
          type:
          - string
          - "null"
        allergensFr:
          type:
          - string
          - "null"
        allergensKo:
          type:
          - string
          - "null"
        available:
          type: integer
          format: int32
        barcode:
          type:
          - string
          - "null"
        bottleMl:
          type: integer
          format: int32
        carbohydrate:
          type:
          - number
          - "null"
        country:
          type: string
        description:
          type:
          - string
          - "null"
        descriptionFr:
          type:
          - string
          - "null"
        descriptionKo:
          type:
          - string
          - "null"
        energyKcal:
          type:
          - integer
          - "null"
          format: int32
        energyKj:
          type:
          - integer
          - "null"
          format: int32
        featured:
          type: boolean
        forSale:
          type: boolean
        grapes:
          type: array
          items:
            type: string
        id:
          type: string
          format: uuid
        ingredients:
          type:
          - string
          - "null"
        ingredientsFr:
          type:
          - string
          - "null"
        ingredientsKo:
          type:
          - string
          - "null"
        localized:
          $ref: "#/components/schemas/Localized"
        lwin:
          type:
          - string
          - "null"
        name:
          type: string
        nameFr:
          type:
          - string
          - "null"
        nameKo:
          type:
          - string
          - "null"
        nonVintage:
          type: boolean
        packSize:
          type: integer
          format: int32
        pairings:
          type: array
          items:
            type: string
        photo:
          type:
          - string
          - "null"
        photos:
          type: array
          items:
            type: string
        price:
          type: integer
          format: int64
        priceBefore:
          type:
          - integer
          - "null"
          format: int64
        producer:
          type: string
        producerFr:
          type:
          - string
          - "null"
        producerKo:
          type:
          - string
          - "null"
        region:
          type: string
        scores:
          type: array
          items:
            $ref: "#/components/schemas/Score"
        sku:
          type:
          - string
          - "null"
        status:
          type: string
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        sugars:
          type:
          - number
          - "null"
        tastingNote:
          type:
          - string
          - "null"
        tastingNoteFr:
          type:
          - string
          - "null"
        tastingNoteKo:
          type:
          - string
          - "null"
        title:
          type: string
        titleFr:
          type: string
        titleKo:
          type: string
        type:
          type: string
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
        waiting:
          type: integer
          format: int32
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
      properties:
        abv:
          type:
          - number
          - "null"
        adManagerEmail:
          type:
          - string
          - "null"
        advertised:
          type: boolean
        allergens:
          type:
          - string
          - "null"
        allergensFr:
          type:
          - string
          - "null"
        allergensKo:
          type:
          - string
          - "null"
        barcode:
          type:
          - string
          - "null"
        bottleMl:
          type: integer
          format: int32
          maximum: 30000
          minimum: 20
        carbohydrate:
          type:
          - number
          - "null"
        country:
          type: string
          maxLength: 100
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        description:
          type:
          - string
          - "null"
        descriptionFr:
          type:
          - string
          - "null"
        descriptionKo:
          type:
          - string
          - "null"
        energyKcal:
          type:
          - integer
          - "null"
          format: int32
        energyKj:
          type:
          - integer
          - "null"
          format: int32
        featured:
          type: boolean
        forSale:
          type: boolean
        grapes:
          type: array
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
        ingredientsFr:
          type:
          - string
          - "null"
        ingredientsKo:
          type:
          - string
          - "null"
        lwin:
          type:
          - string
          - "null"
        name:
          type: string
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        nameFr:
          type:
          - string
          - "null"
        nameKo:
          type:
          - string
          - "null"
        nonVintage:
          type: boolean
        packSize:
          type: integer
          format: int32
          maximum: 99
          minimum: 1
        pairings:
          type: array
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
          maximum: 1000000000
          minimum: 1
        priceBefore:
          type:
          - integer
          - "null"
          format: int64
        producer:
          type: string
          maxLength: 200
          minLength: 0
          pattern: "^(?:[\\s\\S]*\\S[\\s\\S]*)$"
        producerFr:
          type:
          - string
          - "null"
        producerKo:
          type:
          - string
          - "null"
        region:
          type:
          - string
          - "null"
        reorderPoint:
          type:
          - integer
          - "null"
          format: int32
        reorderQuantity:
          type:
          - integer
          - "null"
          format: int32
        scores:
          type: array
          items:
            $ref: "#/components/schemas/Score"
          maxItems: 10
          minItems: 0
          x-nullable: true
        sku:
          type:
          - string
          - "null"
        status:
          type: string
          enum:
          - DRAFT
          - PUBLISHED
          - ARCHIVED
        stockManagerEmail:
          type:
          - string
          - "null"
        sugars:
          type:
          - number
          - "null"
        tastingNote:
          type:
          - string
          - "null"
        tastingNoteFr:
          type:
          - string
          - "null"
        tastingNoteKo:
          type:
          - string
          - "null"
        type:
          type: string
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
    ProductsChange:
      type: object
      properties:
        change:
          $ref: "#/components/schemas/ProductChange"
        ids:
          type: array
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
      properties:
        adult:
          type: boolean
        advertisingConsentAt:
          type: string
          format: date-time
        createdAt:
          type: string
          format: date-time
        email:
          type: string
        emailConfirmed:
          type: boolean
        grade:
          type: string
          enum:
          - STANDARD
          - VIP
        groups:
          type: array
          items:
            type: string
            format: uuid
        id:
          type: string
          format: uuid
        locale:
          type: string
          enum:
          - ko
          - en
          - fr
        localeIsDefault:
          type: boolean
        name:
          type: string
        passwordless:
          type: boolean
        role:
          type: string
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
        unclaimed:
          type: boolean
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
      properties:
        code:
          type: string
          maxLength: 4096
          minLength: 1
          pattern: ^\s*\S
        state:
          type: string
          maxLength: 256
          minLength: 1
          pattern: ^\s*\S
      required:
      - code
      - state
    ProviderLink:
      type: object
      properties:
        linkedAt:
          type: string
          format: date-time
        provider:
          type: string
        subject:
          type: string
      required:
      - linkedAt
      - provider
      - subject
    ProviderLogin:
      type: object
      properties:
        email:
          type: string
        name:
          type: string
        outcome:
          type: string
          enum:
          - LOGGED_IN
          - ADDRESS_KNOWN
          - UNKNOWN
      required:
      - outcome
    ProviderPage:
      type: object
      properties:
        url:
          type: string
      required:
      - url
    ProviderSignUp:
      type: object
      properties:
        advertising:
          type: boolean
        email:
          type: string
          format: email
          maxLength: 254
        locale:
          type: string
          enum:
          - ko
          - en
          - fr
        name:
          type: string
          maxLength: 100
          minLength: 1
      required:
      - email
      - locale
      - name
    ProviderStatus:
      type: object
      properties:
        detail:
          type: string
        provider:
          type: string
        state:
          type: string
          enum:
          - WORKS
          - NOT_SET_UP
          - KEY_REFUSED
          - NO_ANSWER
      required:
      - provider
      - state
    Quote:
      type: object
      properties:
        deliveryCostAdded:
          type: integer
          format: int64
        discountLost:
          type: integer
          format: int64
        refund:
          type: integer
          format: int64
        shortfall:
          type: integer
          format: int64
        total:
          type: integer
          format: int64
      required:
      - deliveryCostAdded
      - discountLost
      - refund
      - shortfall
      - total
    RaisedLimit:
      type: object
      properties:
        bottlesMax:
          type: integer
          format: int32
        setAt:
          type: string
          format: date-time
        setBy:
          type: string
      required:
      - bottlesMax
      - setAt
      - setBy
    ReadingOption:
      type: object
      properties:
        highest:
          type: string
        lowest:
          type: string
        value:
          type: string
      required:
      - value
    ReadingQuestion:
      type: object
      properties:
        answer:
          type: string
        id:
          type: string
        kind:
          type: string
          enum:
          - DECIMAL_MARK
          - UNIT
          - PRICE_PER
          - WORD
          - VAT
          - CASE_SIZE
          - HEADINGS
        options:
          type: array
          items:
            $ref: "#/components/schemas/ReadingOption"
        rows:
          type: integer
          format: int32
        word:
          type: string
      required:
      - id
      - kind
      - options
      - rows
    Reason:
      type: object
      properties:
        message:
          type: string
          maxLength: 500
          minLength: 0
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    Receipt:
      type: object
      properties:
        receipt:
          type: string
      required:
      - receipt
    Recipients:
      type: object
      properties:
        addresses:
          type: array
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
      properties:
        recoveryCodes:
          type: array
          items:
            type: string
      required:
      - recoveryCodes
    RefreshToken:
      type: object
      properties:
        refreshToken:
          type: string
          format: password
      required:
      - refreshToken
    Refund:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        attempt:
          type: integer
          format: int32
        dueAt:
          type: string
          format: date-time
        error:
          type: string
        id:
          type: string
          format: uuid
        orderId:
          type: string
          format: uuid
        requestedAt:
          type: string
          format: date-time
        settledBy:
          type: string
        settlement:
          type: string
        since:
          type: string
          format: date-time
        state:
          type: string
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
      properties:
        name:
          type: string
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
      required:
      - productId
      - quantity
    RefundView:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        delivery:
          type: integer
          format: int64
        id:
          type: string
          format: uuid
        lines:
          type: array
          items:
            $ref: "#/components/schemas/RefundLine"
        message:
          type: string
        reason:
          type: string
        refundedAt:
          type: string
          format: date-time
        requestedAt:
          type: string
          format: date-time
        settlement:
          type: string
        state:
          type: string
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
      properties:
        data:
          $ref: "#/components/schemas/AboutMoney"
        timestamp:
          type: string
          format: date-time
        type:
          type: string
          enum:
          - refund.completed
          - refund.failed
      required:
      - data
      - timestamp
      - type
    RegionForm:
      type: object
      properties:
        country:
          type: string
        currency:
          type: string
        vatPercent:
          type: number
          maximum: 100
          minimum: 0
        withdrawalDays:
          type: integer
          format: int32
          maximum: 365
          minimum: 1
        zone:
          type: string
      required:
      - country
      - currency
      - withdrawalDays
      - zone
    Reinstatement:
      type: object
      properties:
        payment:
          $ref: "#/components/schemas/LatePayment"
    RelatedEntry:
      type: object
      properties:
        customerId:
          type: string
          format: uuid
        email:
          type: string
        excludedBy:
          type: string
        group:
          type: integer
          format: int32
        groupSize:
          type: integer
          format: int32
        name:
          type: string
        shared:
          type: array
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
      properties:
        incomplete:
          type: boolean
        remarks:
          type: array
          items:
            $ref: "#/components/schemas/ImportRemark"
        row:
          type: integer
          format: int32
        wine:
          type: string
      required:
      - remarks
      - row
      - wine
    RemindedRelease:
      type: object
      properties:
        eventId:
          type: string
          format: uuid
      required:
      - eventId
    RepairRun:
      type: object
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
        name:
          type: string
      required:
      - at
      - by
      - name
    RepairStep:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        text:
          $ref: "#/components/schemas/LocalizedText"
      required:
      - text
    Replenishment:
      type: object
      properties:
        attempts:
          type: integer
          format: int32
        createdAt:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        lastError:
          type: string
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        status:
          type: string
          enum:
          - OPEN
          - ORDERED
          - FULFILLED
          - FAILED
        updatedAt:
          type: string
          format: date-time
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
      properties:
        customers:
          type: integer
          format: int32
        sales:
          type: integer
          format: int32
        wines:
          type: integer
          format: int32
      required:
      - customers
      - sales
      - wines
    ReportedSale:
      type: object
      properties:
        allocation:
          type: boolean
        eventId:
          type: string
          format: uuid
        name:
          type: string
      required:
      - allocation
      - eventId
      - name
    RequestedLine:
      type: object
      properties:
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
      required:
      - productId
      - quantity
    Reset:
      type: object
      properties:
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 10
        token:
          type: string
          format: password
      required:
      - password
      - token
    RestockSubscription:
      type: object
      properties:
        subscribed:
          type: boolean
      required:
      - subscribed
    ReviewGroup:
      type: object
      properties:
        orders:
          type: array
          items:
            $ref: "#/components/schemas/ReviewedOrder"
        shared:
          type: array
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
      properties:
        address:
          $ref: "#/components/schemas/Address"
        clearedBy:
          type: string
        customerId:
          type: string
          format: uuid
        email:
          type: string
        held:
          type: boolean
        id:
          type: string
          format: uuid
        name:
          type: string
        quantity:
          type: integer
          format: int32
        status:
          type: string
          enum:
          - PENDING
          - RESERVED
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
    Rewind:
      type: object
      properties:
        id:
          type: string
          format: uuid
        lostAfter:
          type: string
          format: date-time
        noticedAt:
          type: string
          format: date-time
      required:
      - id
      - lostAfter
      - noticedAt
    RewindResolution:
      type: object
      properties:
        reason:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - reason
    RoleChange:
      type: object
      properties:
        at:
          type: string
          format: date-time
        changedBy:
          type: string
          format: uuid
        changedByEmail:
          type: string
        email:
          type: string
        from:
          type: string
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
        id:
          type: string
          format: uuid
        memberId:
          type: string
          format: uuid
        to:
          type: string
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
      required:
      - at
      - changedBy
      - from
      - id
      - memberId
      - to
    Round:
      type: object
      properties:
        chainHash:
          type: string
        genesisTime:
          type: integer
          format: int64
        period:
          type: integer
          format: int32
        publicKey:
          type: string
        round:
          type: integer
          format: int64
        scheme:
          type: string
      required:
      - chainHash
      - genesisTime
      - period
      - publicKey
      - round
      - scheme
    Safeguards:
      type: object
      properties:
        boughtBefore:
          type: boolean
        confirmedBefore:
          type: string
          format: date-time
        lotteryWindow:
          type: string
          format: duration
        reviewed:
          type: boolean
    SagaLine:
      type: object
      properties:
        left:
          type: integer
          format: int32
        name:
          type: string
        nameFr:
          type: string
        nameKo:
          type: string
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
      required:
      - productId
      - quantity
    SagaSummary:
      type: object
      properties:
        minutes:
          type: array
          items:
            $ref: "#/components/schemas/Minute"
        open:
          type: array
          items:
            $ref: "#/components/schemas/Open"
      required:
      - minutes
      - open
    SagaView:
      type: object
      properties:
        couponProblem:
          type: string
          enum:
          - UNKNOWN
          - NOT_YOURS
          - USED
          - EXPIRED
          - NOT_YET_VALID
          - BELOW_MINIMUM
        createdAt:
          type: string
          format: date-time
        customerId:
          type: string
          format: uuid
        definitionVersion:
          type: integer
          format: int32
        dueAt:
          type: string
          format: date-time
        lines:
          type: array
          items:
            $ref: "#/components/schemas/SagaLine"
        log:
          type: array
          items:
            $ref: "#/components/schemas/LogView"
        orderId:
          type: string
          format: uuid
        paused:
          type: boolean
        pendingCommand:
          $ref: "#/components/schemas/Pending"
        reason:
          type: string
          enum:
          - STOCK_OUT
          - COUPON_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_COUNTER
        shortages:
          type: array
          items:
            $ref: "#/components/schemas/Shortage"
        since:
          type: string
          format: date-time
        state:
          type: string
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
        updatedAt:
          type: string
          format: date-time
        version:
          type: integer
          format: int64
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
    SaleEarnings:
      type: object
      properties:
        figures:
          $ref: "#/components/schemas/SalesFigures"
        sale:
          $ref: "#/components/schemas/ReportedSale"
      required:
      - figures
      - sale
    SaleProgress:
      type: object
      properties:
        endsAt:
          type: string
          format: date-time
        items:
          type: array
          items:
            $ref: "#/components/schemas/ItemProgress"
        opensAt:
          type: string
          format: date-time
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        release:
          type: boolean
        saleId:
          type: string
          format: uuid
        stage:
          type: string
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
    SaleWebhook:
      type: object
      properties:
        data:
          $ref: "#/components/schemas/SaleProgress"
        timestamp:
          type: string
          format: date-time
        type:
          type: string
          enum:
          - sale.changed
      required:
      - data
      - timestamp
      - type
    Sales:
      type: object
      properties:
        orders:
          type: integer
          format: int64
        paid:
          type: integer
          format: int64
        returned:
          type: integer
          format: int64
      required:
      - orders
      - paid
      - returned
    SalesFigures:
      type: object
      properties:
        bottles:
          type: integer
          format: int64
        discounts:
          type: integer
          format: int64
        gross:
          type: integer
          format: int64
        net:
          type: integer
          format: int64
        orders:
          type: integer
          format: int64
        paid:
          type: integer
          format: int64
        returned:
          type: integer
          format: int64
        units:
          type: integer
          format: int64
        vat:
          type: integer
          format: int64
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
      properties:
        counts:
          $ref: "#/components/schemas/ReportCounts"
        customers:
          type: array
          items:
            $ref: "#/components/schemas/CustomerSales"
        days:
          type: array
          items:
            $ref: "#/components/schemas/DaySales"
        delivery:
          $ref: "#/components/schemas/SalesFigures"
        from:
          type: string
          format: date
        other:
          $ref: "#/components/schemas/SalesFigures"
        outsideSales:
          $ref: "#/components/schemas/SalesFigures"
        sale:
          $ref: "#/components/schemas/ReportedSale"
        sales:
          type: array
          items:
            $ref: "#/components/schemas/SaleEarnings"
        total:
          $ref: "#/components/schemas/SalesFigures"
        until:
          type: string
          format: date
        ways:
          type: array
          items:
            $ref: "#/components/schemas/WaySales"
        wines:
          type: array
          items:
            $ref: "#/components/schemas/WineSales"
      required:
      - counts
      - customers
      - days
      - delivery
      - other
      - outsideSales
      - sales
      - total
      - ways
      - wines
    Score:
      type: object
      properties:
        critic:
          type: string
          maxLength: 60
          minLength: 1
          pattern: "^(?:[^;]*)$"
        outOf:
          type: integer
          format: int32
          maximum: 100
          minimum: 1
        points:
          type: number
          minimum: 0
      required:
      - critic
      - points
    Second:
      type: object
      additionalProperties:
        type: integer
        format: int64
      properties:
        at:
          type: string
          format: date-time
      required:
      - at
    SecondPayment:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        foundAt:
          type: string
          format: date-time
        orderId:
          type: string
          format: uuid
        state:
          type: string
          enum:
          - REFUNDING
          - REFUNDED
          - FAILED
      required:
      - amount
      - foundAt
      - orderId
      - state
    SettingsChange:
      type: object
      properties:
        after:
          type: object
          additionalProperties: {}
        at:
          type: string
          format: date-time
        before:
          type: object
          additionalProperties: {}
        changedBy:
          type: string
          format: uuid
        changedByName:
          type: string
        section:
          type: string
          enum:
          - OPENING
          - LOOK
          - MERCHANT
          - REGION
          - TERMS
          - PRIVACY
          - DELIVERY
          - PICKUP
          - VAT
          - INVOICES
          - TIMES_TO_PAY
          - LIMITS
          - AGE
          - LANGUAGES
          - WAYS_TO_PAY
        version:
          type: integer
          format: int64
      required:
      - after
      - at
      - changedBy
      - changedByName
      - section
      - version
    SettingsView:
      type: object
      properties:
        countries:
          type: array
          items:
            type: string
        lastChanges:
          type: array
          items:
            $ref: "#/components/schemas/SettingsChange"
        proposals:
          type: array
          items:
            $ref: "#/components/schemas/CountryRules"
        regionFixed:
          type: boolean
        settings:
          $ref: "#/components/schemas/ShopSettings"
      required:
      - countries
      - lastChanges
      - proposals
      - regionFixed
      - settings
    Settlement:
      type: object
      properties:
        settlement:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - settlement
    ShareOrder:
      type: object
      properties:
        orderId:
          type: string
          format: uuid
        paid:
          type: boolean
        quantity:
          type: integer
          format: int32
      required:
      - orderId
      - paid
      - quantity
    ShareView:
      type: object
      properties:
        declined:
          type: boolean
        given:
          type: integer
          format: int32
        granted:
          type: integer
          format: int32
        orders:
          type: array
          items:
            $ref: "#/components/schemas/ShareOrder"
        quantity:
          type: integer
          format: int32
        taken:
          type: integer
          format: int32
        wished:
          type: integer
          format: int32
      required:
      - declined
      - given
      - granted
      - orders
      - quantity
      - taken
      - wished
    Shipment:
      type: object
      properties:
        carrier:
          type: string
        parcels:
          type: array
          items:
            $ref: "#/components/schemas/Parcel"
        trackingNumber:
          type: string
      required:
      - carrier
      - parcels
      - trackingNumber
    ShippedVolume:
      type: object
      properties:
        bottles:
          type: integer
          format: int64
        bottlesWithoutSize:
          type: integer
          format: int64
        litres:
          type: number
      required:
      - bottles
      - bottlesWithoutSize
      - litres
    ShopLanguages:
      type: object
      properties:
        offered:
          type: array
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
      properties:
        country:
          type: string
        currency:
          type: string
        withdrawalDays:
          type: integer
          format: int32
        zone:
          type: string
      required:
      - country
      - currency
      - withdrawalDays
      - zone
    ShopSettings:
      type: object
      properties:
        age:
          $ref: "#/components/schemas/AgeRule"
        delivery:
          $ref: "#/components/schemas/DeliveryOffer"
        invoices:
          $ref: "#/components/schemas/Invoicing"
        languages:
          $ref: "#/components/schemas/ShopLanguages"
        limits:
          $ref: "#/components/schemas/CustomerLimits"
        look:
          $ref: "#/components/schemas/Look"
        merchant:
          $ref: "#/components/schemas/Merchant"
        opening:
          $ref: "#/components/schemas/Opening"
        pickup:
          $ref: "#/components/schemas/PickupOffer"
        region:
          $ref: "#/components/schemas/ShopRegion"
        texts:
          $ref: "#/components/schemas/LegalTexts"
        timesToPay:
          $ref: "#/components/schemas/TimesToPay"
        vat:
          $ref: "#/components/schemas/Vat"
        version:
          type: integer
          format: int64
        waysToPay:
          $ref: "#/components/schemas/WaysToPay"
      required:
      - age
      - delivery
      - invoices
      - languages
      - limits
      - look
      - merchant
      - opening
      - pickup
      - region
      - texts
      - timesToPay
      - vat
      - version
      - waysToPay
    ShopView:
      type: object
      properties:
        accent:
          type: string
        address:
          type: string
        ageToConfirm:
          type: integer
          format: int32
        businessNumber:
          type: string
        colours:
          type: object
          additionalProperties:
            type: string
        country:
          type: string
        currency:
          type: string
        currencyDigits:
          type: integer
          format: int32
        email:
          type: string
        intro:
          $ref: "#/components/schemas/Translations"
        invoices:
          type: boolean
        languages:
          type: array
          items:
            type: string
            enum:
            - ko
            - en
            - fr
        logo:
          type: string
        mailOrderNumber:
          type: string
        name:
          type: string
        open:
          type: boolean
        phone:
          type: string
        picture:
          type: string
        pricePerLitre:
          type: boolean
        privacy:
          type: string
        representative:
          type: string
        shopName:
          type: string
        terms:
          type: string
        trial:
          type: boolean
        waysToPay:
          type: array
          items:
            type: string
            enum:
            - PROVIDER
            - AT_PICKUP
            - TRANSFER
        withdrawalDays:
          type: integer
          format: int32
        zone:
          type: string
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
      properties:
        missing:
          type: integer
          format: int32
        orderId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
      required:
      - missing
      - orderId
      - quantity
    ShortText:
      type: object
      properties:
        en:
          type: string
          maxLength: 400
          minLength: 1
          pattern: ^\s*\S
        fr:
          type: string
          maxLength: 400
          minLength: 1
          pattern: ^\s*\S
        ko:
          type: string
          maxLength: 400
          minLength: 1
          pattern: ^\s*\S
      required:
      - en
      - ko
    Shortage:
      type: object
      properties:
        available:
          type: integer
          format: int32
        name:
          type: string
        nameFr:
          type: string
        nameKo:
          type: string
        productId:
          type: string
          format: uuid
        requested:
          type: integer
          format: int32
      required:
      - available
      - productId
      - requested
    Side:
      type: object
      properties:
        epoch:
          type: integer
          format: int32
        free:
          type: integer
          format: int64
        held:
          type: integer
          format: int64
        sold:
          type: integer
          format: int64
        underWay:
          type: integer
          format: int64
        waiting:
          type: integer
          format: int64
        withdrawn:
          type: integer
          format: int64
      required:
      - epoch
      - free
      - held
      - sold
      - underWay
      - waiting
      - withdrawn
    SignUp:
      type: object
      properties:
        advertising:
          type: boolean
        email:
          type: string
          format: email
          maxLength: 254
        locale:
          type: string
          enum:
          - ko
          - en
          - fr
        name:
          type: string
          maxLength: 100
          minLength: 1
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 10
        proof:
          type: string
          maxLength: 1000
          minLength: 0
      required:
      - email
      - name
      - password
    SkuLookup:
      type: object
      properties:
        ids:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 1000
          minItems: 0
      required:
      - ids
    Spending:
      type: object
      properties:
        lastOrderAt:
          type: string
          format: date-time
        orders:
          type: integer
          format: int32
        spent:
          type: integer
          format: int64
      required:
      - orders
      - spent
    StaffAction:
      type: object
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
        status:
          type: string
          enum:
          - PENDING
          - RESERVED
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
          enum:
          - STATUS
          - REFUND
          - RETURN
          - PAYMENT
          - DETAILS
      required:
      - at
      - by
      - status
      - subject
    StaffMember:
      type: object
      properties:
        email:
          type: string
        id:
          type: string
          format: uuid
        name:
          type: string
        role:
          type: string
          enum:
          - CUSTOMER
          - CELLAR
          - SUPPORT
          - ACCOUNTING
          - ADMIN
        secondFactor:
          type: boolean
        status:
          type: string
          enum:
          - INVITED
          - ACTIVE
      required:
      - email
      - id
      - name
      - role
      - status
    Start:
      type: object
      properties:
        confirmedAge:
          type: integer
          format: int32
          maximum: 25
          minimum: 18
        fulfilment:
          $ref: "#/components/schemas/NewFulfilment"
        termsVersion:
          type: string
          maxLength: 40
          minLength: 1
    State:
      type: object
      properties:
        "on":
          type: boolean
        required:
          type: boolean
      required:
      - "on"
    StatisticsView:
      type: object
      additionalProperties:
        type: integer
        format: int64
      properties:
        series:
          type: array
          items:
            $ref: "#/components/schemas/Second"
      required:
      - series
    StockLineResult:
      type: object
      properties:
        line:
          type: integer
          format: int32
        number:
          type: string
        outcome:
          type: string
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
      required:
      - line
      - number
      - outcome
    StockReceipt:
      type: object
      properties:
        eventId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
        reference:
          type: string
          maxLength: 100
          minLength: 1
          pattern: ^\s*\S
      required:
      - quantity
      - reference
    StockShortage:
      type: object
      properties:
        missing:
          type: integer
          format: int32
        name:
          type: string
        orders:
          type: array
          items:
            $ref: "#/components/schemas/ShortOrder"
        productId:
          type: string
          format: uuid
      required:
      - missing
      - name
      - orders
      - productId
    StockUpdate:
      type: object
      properties:
        at:
          type: string
          format: date-time
        kind:
          type: string
          enum:
          - DIFFERENCES
          - COUNT
        lines:
          type: array
          items:
            $ref: "#/components/schemas/StockUpdateLine"
          maxItems: 200
          minItems: 1
        reference:
          type: string
          maxLength: 100
          minLength: 0
      required:
      - kind
      - lines
    StockUpdateLine:
      type: object
      properties:
        barcode:
          type: string
          maxLength: 500
          minLength: 0
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: -1000000
        sku:
          type: string
          maxLength: 100
          minLength: 0
      required:
      - quantity
    StockUpdateResult:
      type: object
      properties:
        lines:
          type: array
          items:
            $ref: "#/components/schemas/StockLineResult"
        wines:
          type: array
          items:
            $ref: "#/components/schemas/WineStockChange"
      required:
      - lines
      - wines
    StockView:
      type: object
      properties:
        allotted:
          type: integer
          format: int32
        available:
          type: integer
          format: int32
        drift:
          type: integer
          format: int64
        held:
          type: integer
          format: int32
        missing:
          type: integer
          format: int32
        movementsTotal:
          type: integer
          format: int64
        onHand:
          type: integer
          format: int32
        productId:
          type: string
          format: uuid
        waiting:
          type: integer
          format: int32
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
      properties:
        data:
          $ref: "#/components/schemas/WineStock"
        timestamp:
          type: string
          format: date-time
        type:
          type: string
          enum:
          - stock.changed
      required:
      - data
      - timestamp
      - type
    Store:
      type: object
      properties:
        address:
          $ref: "#/components/schemas/LocalizedText"
        closed:
          type: boolean
        hours:
          $ref: "#/components/schemas/LocalizedText"
        id:
          type: string
          format: uuid
        licence:
          type: string
        name:
          $ref: "#/components/schemas/LocalizedText"
        removed:
          type: boolean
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
      properties:
        address:
          $ref: "#/components/schemas/ShortText"
        closed:
          type: boolean
        hours:
          $ref: "#/components/schemas/ShortText"
        id:
          type: string
          format: uuid
        licence:
          type: string
          maxLength: 60
          minLength: 0
        name:
          $ref: "#/components/schemas/ShortText"
      required:
      - address
      - closed
      - hours
      - id
      - licence
      - name
    StoryForm:
      type: object
      properties:
        picture:
          type: string
          maxLength: 80
          minLength: 0
        text:
          $ref: "#/components/schemas/StoryText"
    StoryText:
      type: object
      properties:
        en:
          type: string
          maxLength: 2000
          minLength: 1
          pattern: ^\s*\S
        fr:
          type: string
          maxLength: 2000
          minLength: 1
          pattern: ^\s*\S
        ko:
          type: string
          maxLength: 2000
          minLength: 1
          pattern: ^\s*\S
      required:
      - en
      - ko
    SubscribedProduct:
      type: object
      properties:
        productId:
          type: string
          format: uuid
      required:
      - productId
    SuggestedList:
      type: object
      properties:
        rows:
          type: array
          items:
            $ref: "#/components/schemas/SuggestedShare"
        rule:
          type: string
      required:
      - rows
      - rule
    SuggestedShare:
      type: object
      properties:
        email:
          type: string
        name:
          type: string
        quantities:
          type: array
          items:
            type: integer
            format: int32
        quantity:
          type: integer
          format: int32
        spent:
          type: integer
          format: int64
      required:
      - email
      - name
      - quantity
      - spent
    Suggestions:
      type: object
      properties:
        terms:
          type: array
          items:
            $ref: "#/components/schemas/Term"
        wines:
          type: array
          items:
            $ref: "#/components/schemas/Product"
      required:
      - terms
      - wines
    Suppression:
      type: object
      properties:
        address:
          type: string
        cause:
          type: string
          enum:
          - BOUNCE
          - COMPLAINT
        detail:
          type: string
        id:
          type: string
          format: uuid
        liftedAt:
          type: string
          format: date-time
        liftedBy:
          type: string
        liftedReason:
          type: string
        notificationId:
          type: string
          format: uuid
        since:
          type: string
          format: date-time
      required:
      - address
      - cause
      - detail
      - id
      - since
    Taking:
      type: object
      properties:
        free:
          type: integer
          format: int32
        paidOrders:
          type: array
          items:
            $ref: "#/components/schemas/FromOrder"
        sales:
          type: array
          items:
            $ref: "#/components/schemas/FromSale"
        unknown:
          type: integer
          format: int32
        unpaidOrders:
          type: array
          items:
            $ref: "#/components/schemas/FromOrder"
      required:
      - free
      - paidOrders
      - sales
      - unknown
      - unpaidOrders
    Term:
      type: object
      properties:
        en:
          type: string
        fr:
          type: string
        ko:
          type: string
      required:
      - en
      - ko
    Terms:
      type: object
      properties:
        countries:
          type: array
          items:
            $ref: "#/components/schemas/Term"
        critics:
          type: array
          items:
            $ref: "#/components/schemas/Term"
        foods:
          type: array
          items:
            $ref: "#/components/schemas/Term"
        grapes:
          type: array
          items:
            $ref: "#/components/schemas/Term"
        regions:
          type: array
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
      properties:
        data:
          $ref: "#/components/schemas/AboutTest"
        timestamp:
          type: string
          format: date-time
        type:
          type: string
          enum:
          - webhook.test
      required:
      - data
      - timestamp
      - type
    Tier:
      type: object
      properties:
        grade:
          type: string
          enum:
          - STANDARD
          - VIP
        groupId:
          type: string
          format: uuid
        opensAt:
          type: string
          format: date-time
        perCustomer:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
        quantity:
          type: integer
          format: int32
          maximum: 1000000
          minimum: 1
      required:
      - opensAt
    TimelineEntry:
      type: object
      properties:
        amount:
          type: integer
          format: int64
        at:
          type: string
          format: date-time
        bottles:
          type: integer
          format: int32
        code:
          type: string
          enum:
          - ORDER_PLACED
          - ORDER_OVERDUE
          - CANCELLATION_REQUESTED
          - SOLD_AT_POINT_OF_SALE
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
          - COUPON_REJECTED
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
          - MONEY_GIVEN_BACK
          - MONEY_CORRECTED
          - OFFLINE_PAYMENT_ACCEPTED
          - OFFLINE_PAYMENT_COMPLETED
          - OFFLINE_PAYMENT_REFUNDED
          - ADDRESS_CHANGED
          - ADDRESS_CHANGED_BY_STAFF
          - ADDED_TO_BOX
          - SHIPPED
          - SHIPMENT_CORRECTED
          - SHIPMENT_WITHDRAWN
          - DELIVERED
          - DELIVERY_WITHDRAWN
          - PICKUP_READY
          - PICKUP_EXTENDED
          - PICKUP_WITHDRAWN
          - STORE_MOVED
          - COLLECTED
          - WITHDRAWAL_REQUESTED
          - WITHDRAWAL_REFUSED
          - WITHDRAWAL_CANCELLED
        data:
          type: object
          additionalProperties: {}
        detail:
          type: string
        outcome:
          type: string
          enum:
          - DONE
          - WAITING
          - REFUSED
          - ENDED
        reason:
          type: string
          enum:
          - STOCK_OUT
          - COUPON_REJECTED
          - PRODUCT_NOT_FOUND
          - PAYMENT_TIMEOUT
          - CUSTOMER_REQUEST
          - OPERATOR
          - INELIGIBLE
          - OVERDUE
          - STOCK_LOST
          - WAIT_EXPIRED
          - SOLD_AT_COUNTER
        step:
          type: string
        superseded:
          type: boolean
      required:
      - at
      - code
      - data
      - detail
      - outcome
      - step
    TimesToPay:
      type: object
      properties:
        paymentWindow:
          type: string
          format: duration
        reservationWindow:
          type: string
          format: duration
      required:
      - paymentWindow
      - reservationWindow
    TimesToPayForm:
      type: object
      properties:
        paymentWindow:
          type: string
          format: duration
          x-maximum: PT168H
          x-minimum: PT1M
        reservationWindow:
          type: string
          format: duration
          x-maximum: PT168H
          x-minimum: PT1M
      required:
      - paymentWindow
      - reservationWindow
    Today:
      type: object
      properties:
        day:
          type: string
          format: date
        inShop:
          $ref: "#/components/schemas/PaidOrders"
        sales:
          $ref: "#/components/schemas/Sales"
        yesterday:
          $ref: "#/components/schemas/Sales"
      required:
      - day
      - inShop
      - sales
      - yesterday
    TokenPair:
      type: object
      properties:
        accessToken:
          type: string
          format: password
        expiresIn:
          type: integer
          format: int64
        refreshToken:
          type: string
          format: password
        tokenType:
          type: string
      required:
      - accessToken
      - expiresIn
      - refreshToken
      - tokenType
    TransferAssignment:
      type: object
      properties:
        accept:
          type: string
          enum:
          - PAYS
          - TOO_LITTLE
          - TOO_MUCH
          - ALREADY_PAID
          - TOO_LATE
          - POSSIBLE_DUPLICATE
          - REVERSED
          - OWN_UPLOAD
        orderId:
          type: string
          format: uuid
      required:
      - orderId
    TransferConfirmation:
      type: object
      properties:
        accept:
          type: string
          enum:
          - PAYS
          - TOO_LITTLE
          - TOO_MUCH
          - ALREADY_PAID
          - TOO_LATE
          - POSSIBLE_DUPLICATE
          - REVERSED
          - OWN_UPLOAD
        id:
          type: string
          format: uuid
        orderId:
          type: string
          format: uuid
      required:
      - id
      - orderId
    TransferConfirmations:
      type: object
      properties:
        transfers:
          type: array
          items:
            $ref: "#/components/schemas/TransferConfirmation"
          maxItems: 100
          minItems: 1
      required:
      - transfers
    TransferDismissals:
      type: object
      properties:
        ids:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 100
          minItems: 1
      required:
      - ids
    TransferResult:
      type: object
      properties:
        effect:
          type: string
          enum:
          - PAYS
          - TOO_LITTLE
          - TOO_MUCH
          - ALREADY_PAID
          - TOO_LATE
          - POSSIBLE_DUPLICATE
          - REVERSED
          - OWN_UPLOAD
        id:
          type: string
          format: uuid
        result:
          type: string
          enum:
          - DONE
          - UNCHANGED
          - CHANGED
          - NOT_ACCEPTED
          - NOT_COUNTED
          - NO_DIRECT_PAYMENT
          - TOO_MANY_ENTRIES
          - OWN_ORDER
          - OWN_UPLOAD
          - CONFLICT_OF_INTEREST
      required:
      - id
      - result
    TransferResults:
      type: object
      properties:
        transfers:
          type: array
          items:
            $ref: "#/components/schemas/TransferResult"
      required:
      - transfers
    Translations:
      type: object
      description: A text by language.
      properties:
        en:
          type: string
        fr:
          type: string
        ko:
          type: string
      required:
      - en
      - ko
    TrialOrder:
      type: object
      properties:
        id:
          type: string
          format: uuid
        paymentFailed:
          type: boolean
        status:
          type: string
          enum:
          - PENDING
          - RESERVED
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
      properties:
        country:
          type: string
          maxLength: 2
          minLength: 0
        postalCode:
          type: string
          maxLength: 20
          minLength: 0
      required:
      - country
    UnclaimedUnits:
      type: object
      properties:
        productId:
          type: string
          format: uuid
        units:
          type: integer
          format: int32
      required:
      - productId
      - units
    Unlink:
      type: object
      properties:
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 1
      required:
      - password
    UnpaidLimit:
      type: object
      properties:
        raised:
          $ref: "#/components/schemas/RaisedLimit"
        shopBottlesMax:
          type: integer
          format: int32
      required:
      - shopBottlesMax
    UpdateProfile:
      type: object
      properties:
        currentPassword:
          type: string
          format: password
          maxLength: 128
          minLength: 1
        locale:
          type: string
          enum:
          - ko
          - en
          - fr
        name:
          type: string
          maxLength: 100
          minLength: 1
        password:
          type: string
          format: password
          maxLength: 128
          minLength: 10
    UploadedPicture:
      type: object
      properties:
        name:
          type: string
      required:
      - name
    UploadedStatement:
      type: object
      properties:
        debits:
          type: integer
          format: int32
        known:
          type: integer
          format: int32
        matched:
          type: integer
          format: int32
        notCounted:
          type: integer
          format: int32
        onOtherAccounts:
          type: integer
          format: int32
        otherAccounts:
          type: array
          items:
            type: string
        pending:
          type: integer
          format: int32
        tooOld:
          type: integer
          format: int32
        unmatched:
          type: integer
          format: int32
      required:
      - debits
      - known
      - matched
      - notCounted
      - onOtherAccounts
      - otherAccounts
      - pending
      - tooOld
      - unmatched
    Vat:
      type: object
      properties:
        percent:
          type: number
    VatAmounts:
      type: object
      properties:
        gross:
          type: integer
          format: int64
        net:
          type: integer
          format: int64
        vat:
          type: integer
          format: int64
      required:
      - gross
      - net
      - vat
    VatAtRate:
      type: object
      properties:
        amounts:
          $ref: "#/components/schemas/VatAmounts"
        country:
          type: string
        export:
          type: boolean
        vatPercent:
          type: number
      required:
      - amounts
      - country
      - export
    VatForm:
      type: object
      properties:
        percent:
          type: number
          maximum: 100
          minimum: 0
      required:
      - percent
    VatReport:
      type: object
      properties:
        from:
          type: string
          format: date
        rates:
          type: array
          items:
            $ref: "#/components/schemas/VatAtRate"
        shipments:
          type: array
          items:
            $ref: "#/components/schemas/CountryShipments"
        total:
          $ref: "#/components/schemas/VatAmounts"
        until:
          type: string
          format: date
      required:
      - from
      - rates
      - shipments
      - total
      - until
    Violation:
      type: object
      properties:
        detail:
          type: string
        subject:
          type: string
          format: uuid
      required:
      - detail
      - subject
    WantedEntries:
      type: object
      properties:
        ids:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 100
          minItems: 0
      required:
      - ids
    WantedItem:
      type: object
      properties:
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
      required:
      - productId
      - quantity
    WayChoice:
      type: object
      properties:
        confirmedAge:
          type: integer
          format: int32
          maximum: 25
          minimum: 18
        fulfilment:
          $ref: "#/components/schemas/NewFulfilment"
        shownTotal:
          type: integer
          format: int64
        termsVersion:
          type: string
          maxLength: 40
          minLength: 1
        way:
          type: string
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      required:
      - way
    WayForm:
      type: object
      properties:
        groupIds:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 50
          minItems: 0
          x-nullable: true
        way:
          type: string
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      required:
      - way
    WaySales:
      type: object
      properties:
        figures:
          $ref: "#/components/schemas/SalesFigures"
        way:
          type: string
          enum:
          - PROVIDER
          - AT_PICKUP
          - TRANSFER
      required:
      - figures
      - way
    WaysToPay:
      type: object
      properties:
        account:
          $ref: "#/components/schemas/BankAccount"
        atPickupWithin:
          type: string
          format: duration
        offered:
          type: array
          items:
            $ref: "#/components/schemas/OfferedWay"
        transferWithin:
          type: string
          format: duration
      required:
      - atPickupWithin
      - offered
      - transferWithin
    WaysToPayForm:
      type: object
      properties:
        account:
          $ref: "#/components/schemas/BankAccountForm"
        atPickupWithin:
          type: string
          format: duration
          x-maximum: PT336H
          x-minimum: PT1M
        offered:
          type: array
          items:
            $ref: "#/components/schemas/WayForm"
          maxItems: 2147483647
          minItems: 1
        transferWithin:
          type: string
          format: duration
          x-maximum: PT336H
          x-minimum: PT1M
      required:
      - atPickupWithin
      - offered
      - transferWithin
    WebhookDelivery:
      type: object
      properties:
        attemptedAt:
          type: string
          format: date-time
        attempts:
          type: integer
          format: int32
        body:
          type: string
        createdAt:
          type: string
          format: date-time
        httpStatus:
          type: integer
          format: int32
        id:
          type: string
          format: uuid
        lastResult:
          type: string
          enum:
          - ACCEPTED
          - REFUSED
          - REDIRECTED
          - GONE
          - BUSY
          - TIMED_OUT
          - UNREACHABLE
          - ADDRESS_NOT_ALLOWED
          - SECRET_UNREADABLE
        status:
          type: string
          enum:
          - PENDING
          - DELIVERED
          - FAILED
        type:
          type: string
      required:
      - attempts
      - body
      - createdAt
      - id
      - status
      - type
    WebhookEndpoint:
      type: object
      properties:
        active:
          type: boolean
        failingSince:
          type: string
          format: date-time
        id:
          type: string
          format: uuid
        lastResult:
          type: string
          enum:
          - ACCEPTED
          - REFUSED
          - REDIRECTED
          - GONE
          - BUSY
          - TIMED_OUT
          - UNREACHABLE
          - ADDRESS_NOT_ALLOWED
          - SECRET_UNREADABLE
        name:
          type: string
        needsAttention:
          type: boolean
        pausedUntil:
          type: string
          format: date-time
        pending:
          type: integer
          format: int64
        previousSecretUntil:
          type: string
          format: date-time
        topics:
          type: array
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
      properties:
        active:
          type: boolean
        name:
          type: string
          maxLength: 60
          minLength: 1
          pattern: ^\s*\S
        topics:
          type: array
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
      properties:
        endedEarlierSecret:
          type: boolean
        id:
          type: string
          format: uuid
        secret:
          type: string
          format: password
      required:
      - id
      - secret
    WineSales:
      type: object
      properties:
        figures:
          $ref: "#/components/schemas/SalesFigures"
        name:
          type: string
        nameFr:
          type: string
        nameKo:
          type: string
        productId:
          type: string
          format: uuid
        sku:
          type: string
      required:
      - figures
      - name
      - nameKo
      - productId
    WineSku:
      type: object
      properties:
        id:
          type: string
          format: uuid
        sku:
          type: string
      required:
      - id
      - sku
    WineStock:
      type: object
      properties:
        available:
          type: integer
          format: int32
        onHand:
          type: integer
          format: int32
        productId:
          type: string
          format: uuid
        sku:
          type: string
      required:
      - available
      - onHand
      - productId
    WineStockChange:
      type: object
      properties:
        change:
          type: integer
          format: int32
        productId:
          type: string
          format: uuid
        taking:
          $ref: "#/components/schemas/Taking"
        title:
          type: string
      required:
      - change
      - productId
      - title
    Winner:
      type: object
      properties:
        customerId:
          type: string
          format: uuid
        orderId:
          type: string
          format: uuid
        orderStatus:
          type: string
        place:
          type: integer
          format: int32
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
      required:
      - customerId
      - orderId
      - orderStatus
      - place
      - productId
      - quantity
    Wish:
      type: object
      properties:
        customerId:
          type: string
          format: uuid
        eventId:
          type: string
          format: uuid
        granted:
          type: integer
          format: int32
        id:
          type: string
          format: uuid
        orderId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        wishedAt:
          type: string
          format: date-time
      required:
      - customerId
      - eventId
      - id
      - quantity
      - wishedAt
    Withdrawal:
      type: object
      properties:
        deduction:
          type: integer
          format: int64
        id:
          type: string
          format: uuid
        name:
          type: string
        orderId:
          type: string
          format: uuid
        productId:
          type: string
          format: uuid
        quantity:
          type: integer
          format: int32
        reason:
          type: string
          enum:
          - CHANGED_MIND
          - DAMAGED
          - FAULTY
          - WRONG_WINE
        refundedInAdvance:
          type: boolean
        requestedAt:
          type: string
          format: date-time
        settledAt:
          type: string
          format: date-time
        status:
          type: string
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
      properties:
        deduction:
          type: integer
          format: int64
          minimum: 0
        message:
          type: string
          maxLength: 500
          minLength: 0
        quantity:
          type: integer
          format: int32
          maximum: 999
          minimum: 1
        reason:
          type: string
          enum:
          - CHANGED_MIND
          - DAMAGED
          - FAULTY
          - WRONG_WINE
        restock:
          type: boolean
      required:
      - restock
    WithdrawalRefusal:
      type: object
      properties:
        message:
          type: string
          maxLength: 500
          minLength: 1
          pattern: ^\s*\S
      required:
      - message
    Withdrawals:
      type: object
      properties:
        until:
          type: string
          format: date-time
        withdrawals:
          type: array
          items:
            $ref: "#/components/schemas/Withdrawal"
      required:
      - withdrawals
    ZoneDraft:
      type: object
      properties:
        countries:
          type: array
          items:
            type: string
          maxItems: 250
          minItems: 0
        postalCodes:
          type: array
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
      properties:
        place:
          $ref: "#/components/schemas/TriedPlace"
        zones:
          type: array
          items:
            $ref: "#/components/schemas/ZoneDraft"
          maxItems: 30
          minItems: 0
      required:
      - zones
    ZoneForm:
      type: object
      properties:
        countries:
          type: array
          items:
            type: string
          maxItems: 250
          minItems: 0
        freeFrom:
          type: integer
          format: int64
          maximum: 1000000000
          minimum: 0
        name:
          type: string
          maxLength: 40
          minLength: 1
          pattern: ^\s*\S
        postalCodes:
          type: array
          items:
            type: string
            maxLength: 24
            minLength: 0
          maxItems: 200
          minItems: 0
        prices:
          type: array
          items:
            $ref: "#/components/schemas/ZonePriceForm"
          maxItems: 12
          minItems: 1
        vat:
          $ref: "#/components/schemas/ZoneVatForm"
      required:
      - countries
      - name
      - postalCodes
      - prices
    ZonePreview:
      type: object
      properties:
        conflictsWith:
          type: integer
          format: int32
        postalCodes:
          type: array
          items:
            $ref: "#/components/schemas/PostalCodeReading"
      required:
      - postalCodes
    ZonePriceForm:
      type: object
      properties:
        cost:
          type: integer
          format: int64
          maximum: 1000000000
          minimum: 0
        upTo:
          type: integer
          format: int32
          maximum: 10000
          minimum: 1
      required:
      - cost
    ZoneVat:
      type: object
      properties:
        kind:
          type: string
          enum:
          - SHOP_RATE
          - OWN_RATE
          - EXPORT
        percent:
          type: number
      required:
      - kind
    ZoneVatForm:
      type: object
      properties:
        kind:
          type: string
          enum:
          - SHOP_RATE
          - OWN_RATE
          - EXPORT
        percent:
          type: number
          maximum: 100
          minimum: 0
      required:
      - kind
    ZonesPreview:
      type: object
      properties:
        place:
          $ref: "#/components/schemas/PlacePreview"
        zones:
          type: array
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
      - description: It is the same in each attempt.
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: The Unix time of this attempt.
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: See Standard Webhooks.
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
          description: Any status from 200 to 299 confirms the event.
        "410":
          description: Turns the endpoint off.
      security: []
      summary: An account was deleted
      tags:
      - WebhookReceiver
  invoice:
    post:
      operationId: receiveInvoiceWebhook
      parameters:
      - description: It is the same in each attempt.
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: The Unix time of this attempt.
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: See Standard Webhooks.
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
          description: Any status from 200 to 299 confirms the event.
        "410":
          description: Turns the endpoint off.
      security: []
      summary: An invoice or a credit note was issued
      tags:
      - WebhookReceiver
  order:
    post:
      operationId: receiveOrderWebhook
      parameters:
      - description: It is the same in each attempt.
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: The Unix time of this attempt.
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: See Standard Webhooks.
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
          description: Any status from 200 to 299 confirms the event.
        "410":
          description: Turns the endpoint off.
      security: []
      summary: An order has changed
      tags:
      - WebhookReceiver
  payment:
    post:
      operationId: receivePaymentWebhook
      parameters:
      - description: It is the same in each attempt.
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: The Unix time of this attempt.
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: See Standard Webhooks.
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
          description: Any status from 200 to 299 confirms the event.
        "410":
          description: Turns the endpoint off.
      security: []
      summary: A payment has changed
      tags:
      - WebhookReceiver
  refund:
    post:
      operationId: receiveRefundWebhook
      parameters:
      - description: It is the same in each attempt.
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: The Unix time of this attempt.
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: See Standard Webhooks.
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
          description: Any status from 200 to 299 confirms the event.
        "410":
          description: Turns the endpoint off.
      security: []
      summary: A refund was made or has failed
      tags:
      - WebhookReceiver
  sale:
    post:
      operationId: receiveSaleWebhook
      parameters:
      - description: It is the same in each attempt.
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: The Unix time of this attempt.
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: See Standard Webhooks.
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
          description: Any status from 200 to 299 confirms the event.
        "410":
          description: Turns the endpoint off.
      security: []
      summary: A release or an allocation has changed
      tags:
      - WebhookReceiver
  stock:
    post:
      operationId: receiveStockWebhook
      parameters:
      - description: It is the same in each attempt.
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: The Unix time of this attempt.
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: See Standard Webhooks.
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
          description: Any status from 200 to 299 confirms the event.
        "410":
          description: Turns the endpoint off.
      security: []
      summary: The stock of a wine has changed
      tags:
      - WebhookReceiver
  test:
    post:
      operationId: receiveTestWebhook
      parameters:
      - description: It is the same in each attempt.
        in: header
        name: webhook-id
        required: true
        schema:
          type: string
      - description: The Unix time of this attempt.
        in: header
        name: webhook-timestamp
        required: true
        schema:
          type: string
      - description: See Standard Webhooks.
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
          description: Any status from 200 to 299 confirms the event.
        "410":
          description: Turns the endpoint off.
      security: []
      summary: An administrator tests the endpoint
      tags:
      - WebhookReceiver
x-tagGroups:
- name: Find and describe wines
  tags:
  - Product
  - PriceChange
  - Term
  - Photo
  - OwnTerm
  - RestockSubscription
  - Unsubscribe
  - SkuLookup
- name: Place and follow an order
  tags:
  - Order
  - Timeline
  - Address
  - ChangedOrder
  - StaffAction
- name: Pay an order
  tags:
  - Payment
  - OrderWays
  - DirectPayment
  - PaymentExtension
  - MoneyEntry
  - BankStatement
  - BankTransfer
  - Reinstatement
  - PaymentNotification
- name: "Pack, ship and hand over"
  tags:
  - Fulfilment
  - ShipmentImport
- name: "Cancel, return and refund"
  tags:
  - Cancellation
  - Quote
  - Refund
  - Withdrawal
  - Replacement
  - OpenRefund
  - Dispute
- name: Take part in a sale event
  tags:
  - Entry
  - Wish
  - ReleaseReminder
- name: Plan and run a sale event
  tags:
  - Event
  - Story
  - EventReport
  - CallOff
  - Review
  - RelatedEntry
- name: Run an allocation
  tags:
  - Allocation
  - List
- name: Issue and claim coupons
  tags:
  - Campaign
  - CampaignReport
  - Claim
  - OwnCoupon
  - GiveBack
- name: Log in
  tags:
  - Auth
  - Session
  - Provider
  - Passkey
  - ResetPassword
  - ClaimAccount
  - Key
- name: Sign up and manage an account
  tags:
  - Member
  - SecondFactor
  - Identification
  - Advertising
- name: Keep the inventory
  tags:
  - Stock
  - StockUpdate
  - Shortage
  - Replenishment
  - Delivery
- name: Import wines
  tags:
  - Import
  - ImportDraft
  - ImportPhoto
  - ProductFile
- name: Look after customers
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
- name: Send and trace mails
  tags:
  - Announcement
  - Notification
  - NewOrderRecipient
  - Suppression
  - SesNotification
- name: Report sales and payments
  tags:
  - Today
  - SalesReport
  - VatReport
  - Statement
  - PaymentDifference
  - SecondPayment
- name: Issue invoices
  tags:
  - Invoice
  - OrderInvoice
- name: Set up the shop
  tags:
  - Shop
  - Settings
  - ShopPicture
  - Opening
  - Closure
  - Staff
- name: Connect a program
  tags:
  - ApiKey
  - WebhookEndpoint
  - WebhookReceiver
- name: Operate the system
  tags:
  - Saga
  - DeadLetters
  - ShopAudit
  - Finding
  - Databases
