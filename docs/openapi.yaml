# Generated from the controllers: mvn test -pl deploy/all-in-one -am -Dtest=OpenApiTest -Dwinemall.openapi.write=true
openapi: 3.1.0
info:
  description: "Roles, limits and problem codes: docs/http-api.md"
  license:
    identifier: Apache-2.0
    name: Apache-2.0
  title: WineMall
  version: 1.1.0-SNAPSHOT
servers:
- description: Generated server url
  url: http://localhost:8080
security:
- token: []
paths:
  /.well-known/jwks.json:
    get:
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
  /api/addresses/quotes:
    post:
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
      summary: Get the cost of delivery to a place
      tags:
      - Address
  /api/addresses/rules:
    get:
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
      summary: Get the countries that the shop sends to
      tags:
      - Address
  /api/addresses/searches:
    post:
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
  /api/addresses/{id}:
    delete:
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
  /api/advertising/unsubscribe:
    get:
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
    post:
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
  /api/allocations:
    get:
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
  /api/allocations/me:
    get:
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
  /api/allocations/{id}:
    get:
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
  /api/allocations/{id}/leftover:
    put:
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
  /api/announcements:
    get:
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
    post:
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
  /api/announcements/{id}:
    delete:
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
    get:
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
    put:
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
  /api/announcements/{id}/estimate:
    get:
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
  /api/announcements/{id}/mail:
    get:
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
  /api/announcements/{id}/preview:
    get:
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
  /api/announcements/{id}/sending:
    delete:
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
    put:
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
  /api/announcements/{id}/tests:
    post:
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
  /api/audit:
    get:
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
  /api/audit/findings:
    get:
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
  /api/audit/findings/{id}/acknowledgement:
    post:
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
  /api/audit/findings/{id}/repairs:
    get:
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
    post:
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
  /api/audit/latest:
    get:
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
  /api/audit/runs:
    post:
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
  /api/auth/account-claims:
    post:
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
  /api/auth/account-claims/previews:
    post:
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
  /api/auth/login:
    post:
      operationId: authLogin
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Credentials"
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
      summary: "Log in with a password, and get tokens"
      tags:
      - Auth
  /api/auth/logout:
    post:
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
  /api/auth/refresh:
    post:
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
  /api/carriers:
    get:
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
  /api/closure:
    delete:
      operationId: closureRemove
      responses:
        "204":
          description: No Content
        default:
          $ref: "#/components/responses/Problem"
      summary: End the shop's holidays
      tags:
      - Closure
    get:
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
  /api/coupon-campaigns:
    get:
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
    post:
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
  /api/coupon-campaigns/receipt-keys:
    get:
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
  /api/coupon-campaigns/{campaignId}:
    get:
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
  /api/coupon-campaigns/{campaignId}/admissions:
    get:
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
  /api/coupon-campaigns/{campaignId}/audit:
    get:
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
  /api/coupon-campaigns/{campaignId}/claims:
    post:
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
      summary: "Claim a coupon, or a place in the queue for one"
      tags:
      - Claim
  /api/coupon-campaigns/{campaignId}/claims/me:
    delete:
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
      summary: Leave the queue of a campaign
      tags:
      - Claim
    get:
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
  /api/coupon-campaigns/{campaignId}/claims/me/receipt:
    get:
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
  /api/coupon-campaigns/{campaignId}/close:
    post:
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
  /api/coupon-campaigns/{campaignId}/issues:
    post:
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
  /api/coupon-campaigns/{campaignId}/resume:
    post:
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
  /api/coupon-campaigns/{campaignId}/statistics:
    get:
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
  /api/coupons:
    get:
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
  /api/coupons/{code}:
    delete:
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
  /api/customer-groups:
    get:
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
    post:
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
  /api/customer-groups/{id}:
    delete:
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
    put:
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
  /api/customer-groups/{id}/claim-links:
    post:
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
  /api/customer-groups/{id}/members:
    get:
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
    post:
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
  /api/customers:
    get:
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
  /api/customers/directory:
    get:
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
  /api/customers/{id}/claims:
    get:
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
      summary: List a customer's coupons and places in their queues
      tags:
      - CustomerClaims
  /api/customers/{id}/contact:
    get:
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
  /api/customers/{id}/events:
    get:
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
  /api/customers/{id}/orders:
    get:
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
    post:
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
  /api/customers/{id}/spending:
    get:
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
  /api/customers/{id}/unpaid-limit:
    delete:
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
    get:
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
    put:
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
  /api/databases:
    get:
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
      summary: "List the databases of all services, with data losses and differing clocks"
      tags:
      - Databases
  /api/databases/{service}/rewinds/{id}/resolution:
    post:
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
  /api/dead-letters:
    get:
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
  /api/dead-letters/{id}/discard:
    post:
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
  /api/dead-letters/{id}/redrive:
    post:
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
  /api/direct-payments:
    get:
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
  /api/events:
    get:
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
    post:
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
  /api/events/receipt-keys:
    get:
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
  /api/events/{id}:
    delete:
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
    get:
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
    patch:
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
  /api/events/{id}/admissions:
    get:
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
  /api/events/{id}/allocations:
    get:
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
    put:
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
  /api/events/{id}/allocations/columns:
    post:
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
  /api/events/{id}/allocations/grants:
    post:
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
  /api/events/{id}/allocations/log:
    get:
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
  /api/events/{id}/allocations/preview:
    post:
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
  /api/events/{id}/allocations/suggestion:
    get:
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
  /api/events/{id}/audit:
    get:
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
  /api/events/{id}/cancellation:
    get:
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
      summary: Get the progress of calling a sale event off
      tags:
      - CallOff
    post:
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
      summary: "Call a sale event off, and refund its orders"
      tags:
      - CallOff
  /api/events/{id}/close:
    post:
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
  /api/events/{id}/entries:
    get:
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
    post:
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
            schema:
              $ref: "#/components/schemas/NewEntry"
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EntryView"
          description: ADMITTED
        "202":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EntryView"
          description: "WAITING, QUEUED or IN_LOTTERY"
        default:
          $ref: "#/components/responses/Problem"
      summary: Enter a sale event
      tags:
      - Entry
  /api/events/{id}/entries/me:
    delete:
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
      summary: "Leave the queue, the waiting room or the lottery of a sale event"
      tags:
      - Entry
    get:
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
  /api/events/{id}/exclusions/{customerId}:
    delete:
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
    put:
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
  /api/events/{id}/holders:
    get:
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
  /api/events/{id}/lots:
    get:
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
  /api/events/{id}/lots/me:
    get:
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
  /api/events/{id}/open:
    post:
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
  /api/events/{id}/outcomes:
    get:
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
  /api/events/{id}/pause:
    post:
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
  /api/events/{id}/related-entries:
    get:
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
  /api/events/{id}/reminder:
    delete:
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
    put:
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
  /api/events/{id}/resume:
    post:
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
  /api/events/{id}/reviews:
    get:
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
  /api/events/{id}/statistics:
    get:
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
  /api/events/{id}/winners:
    get:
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
  /api/events/{id}/wishes:
    get:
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
      summary: List the wishes for more bottles of a sale event
      tags:
      - Wish
  /api/events/{id}/wishes/me:
    delete:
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
      summary: Withdraw the customer's wish
      tags:
      - Wish
    get:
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
      summary: Get the customer's wish
      tags:
      - Wish
    put:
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
      summary: Wish for more bottles
      tags:
      - Wish
  /api/events/{id}/wishes/{wishId}/grant:
    post:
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
      summary: Grant a wish
      tags:
      - Wish
  /api/events/{id}/write-offs:
    post:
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
  /api/factory/deliveries:
    post:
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
      summary: Receive the factory's signed report of a delivery
      tags:
      - Delivery
  /api/fulfilment:
    get:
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
  /api/keys:
    get:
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
    post:
      operationId: apiKeyCreate
      requestBody:
        content:
          application/json:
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
  /api/keys/{id}:
    delete:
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
  /api/login-providers:
    get:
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
  /api/notifications/mine:
    get:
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
  /api/notifications/new-order-recipients:
    get:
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
    put:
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
  /api/notifications/suppressions:
    get:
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
  /api/notifications/suppressions/{id}/lift:
    post:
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
  /api/notifications/{id}/resend:
    post:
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
  /api/notifications/{id}/text:
    get:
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
  /api/opening:
    get:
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
  /api/opening/identification:
    get:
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
  /api/opening/mail:
    get:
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
    post:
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
  /api/opening/payments:
    get:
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
  /api/orders:
    get:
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
    post:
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
      summary: Place an order
      tags:
      - Order
  /api/orders/changes:
    get:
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
  /api/orders/{id}:
    get:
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
  /api/orders/{id}/actions:
    get:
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
  /api/orders/{id}/address:
    put:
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
  /api/orders/{id}/box:
    get:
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
    put:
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
  /api/orders/{id}/cancellation:
    post:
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
  /api/orders/{id}/clearance:
    post:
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
  /api/orders/{id}/collection:
    post:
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
  /api/orders/{id}/deadline:
    put:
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
  /api/orders/{id}/delivery:
    delete:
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
    post:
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
  /api/orders/{id}/fulfilment:
    put:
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
  /api/orders/{id}/money-entries:
    post:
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
  /api/orders/{id}/money-entries/{entryId}:
    delete:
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
  /api/orders/{id}/packing:
    delete:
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
    post:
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
  /api/orders/{id}/payment:
    post:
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
            schema:
              $ref: "#/components/schemas/PaymentRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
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
  /api/orders/{id}/payment-extensions:
    post:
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
  /api/orders/{id}/payment-sessions:
    post:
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
  /api/orders/{id}/quotes:
    post:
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
  /api/orders/{id}/readiness:
    delete:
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
    post:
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
  /api/orders/{id}/refunds:
    get:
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
    post:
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
  /api/orders/{id}/reinstatement:
    post:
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
  /api/orders/{id}/replacements:
    get:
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
    post:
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
  /api/orders/{id}/shipment:
    delete:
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
    post:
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
  /api/orders/{id}/timeline:
    get:
      operationId: timelineTimeline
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
                  $ref: "#/components/schemas/TimelineEntry"
          description: OK
        default:
          $ref: "#/components/responses/Problem"
      summary: Get the timeline of an order
      tags:
      - Timeline
  /api/orders/{id}/way-to-pay:
    put:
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
  /api/orders/{id}/ways-to-pay:
    get:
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
      summary: List the ways in which the caller may pay an order
      tags:
      - OrderWays
  /api/orders/{id}/withdrawals:
    get:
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
    post:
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
  /api/payments/differences:
    get:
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
  /api/payments/disputes:
    get:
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
  /api/payments/disputes/{orderId}/decision:
    post:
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
  /api/payments/notifications:
    post:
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
  /api/payments/refunds:
    get:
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
  /api/payments/refunds/{id}/retry:
    post:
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
  /api/payments/refunds/{id}/settlement:
    post:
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
  /api/payments/second-payments:
    get:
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
  /api/payments/statement:
    get:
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
  /api/pickups:
    get:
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
  /api/products:
    get:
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
      security: []
      summary: Search the wines
      tags:
      - Product
    patch:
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
    post:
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
  /api/products/countries:
    get:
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
  /api/products/facets:
    get:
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
      security: []
      summary: "List the choices of a filter, with the numbers of their wines"
      tags:
      - Term
  /api/products/imports:
    post:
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
  /api/products/imports/columns:
    post:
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
  /api/products/imports/jobs:
    get:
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
    post:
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
  /api/products/imports/jobs/{id}:
    get:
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
  /api/products/imports/jobs/{id}/cancellation:
    post:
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
  /api/products/imports/jobs/{id}/kept-wines:
    get:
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
  /api/products/imports/jobs/{id}/publication:
    post:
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
  /api/products/imports/jobs/{id}/remarks:
    get:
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
  /api/products/imports/jobs/{id}/reversal:
    post:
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
  /api/products/imports/preview:
    post:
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
  /api/products/shortages:
    get:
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
  /api/products/sku-lookups:
    post:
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
  /api/products/stock-updates:
    post:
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
      summary: "Record sales at the counter, other differences, or a count of the\
        \ stock"
      tags:
      - StockUpdate
  /api/products/stock-updates/files:
    post:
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
  /api/products/stock-updates/files/columns:
    post:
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
  /api/products/stock/unclaimed:
    get:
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
  /api/products/suggestions:
    get:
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
  /api/products/terms:
    get:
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
  /api/products/terms/missing:
    get:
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
  /api/products/terms/own:
    get:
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
    put:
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
  /api/products/terms/own/{id}:
    delete:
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
  /api/products/{id}:
    delete:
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
    get:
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
      security: []
      summary: Get a wine
      tags:
      - Product
    patch:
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
  /api/products/{id}/corrections:
    post:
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
  /api/products/{id}/movements:
    get:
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
  /api/products/{id}/photo:
    delete:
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
    put:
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
  /api/products/{id}/photo/{hash}:
    delete:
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
    get:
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
  /api/products/{id}/photo/{hash}/first:
    post:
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
  /api/products/{id}/photos:
    post:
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
  /api/products/{id}/receipts:
    post:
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
  /api/products/{id}/restock-subscription:
    delete:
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
    get:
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
    put:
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
  /api/products/{id}/stock:
    get:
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
  /api/release-reminders:
    get:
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
  /api/replenishments:
    get:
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
      summary: List the requests to the factory
      tags:
      - Replenishment
  /api/reports/sales:
    get:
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
  /api/restock-subscriptions:
    get:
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
  /api/restock-subscriptions/unsubscribe:
    get:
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
    post:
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
  /api/sagas:
    get:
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
  /api/sagas/summary:
    get:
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
  /api/sagas/{orderId}:
    get:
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
  /api/sagas/{orderId}/cancel:
    post:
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
  /api/sagas/{orderId}/pause:
    post:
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
  /api/sagas/{orderId}/preview:
    get:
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
  /api/sagas/{orderId}/resume:
    post:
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
  /api/sagas/{orderId}/retry:
    post:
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
  /api/ses/notifications:
    post:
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
  /api/session:
    delete:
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
  /api/session/link:
    post:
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
  /api/session/passkey:
    post:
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
  /api/session/passkey/challenge:
    post:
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
  /api/session/providers/{id}/code:
    post:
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
  /api/session/refresh:
    post:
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
  /api/session/sign-up:
    post:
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
  /api/settings:
    get:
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
  /api/settings/age:
    put:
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
  /api/settings/changes:
    get:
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
  /api/settings/delivery:
    put:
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
  /api/settings/delivery/previews:
    post:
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
  /api/settings/languages:
    put:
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
  /api/settings/limits:
    put:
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
  /api/settings/look:
    put:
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
  /api/settings/merchant:
    put:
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
  /api/settings/opening:
    put:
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
  /api/settings/pickup:
    put:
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
  /api/settings/pictures:
    post:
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
      summary: Upload a logo or a picture for the first page
      tags:
      - ShopPicture
  /api/settings/privacy:
    put:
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
  /api/settings/region:
    put:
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
  /api/settings/terms:
    put:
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
  /api/settings/times-to-pay:
    put:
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
  /api/settings/vat:
    put:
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
  /api/settings/ways-to-pay:
    put:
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
  /api/shipments/imports:
    post:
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
  /api/shipments/imports/columns:
    post:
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
  /api/shop:
    get:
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
      summary: Get the shop's logo or the picture of its first page
      tags:
      - Shop
  /api/shop/privacy:
    get:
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
    post:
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
  /api/staff/acceptances:
    post:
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
  /api/staff/changes:
    get:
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
  /api/staff/{id}:
    delete:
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
  /api/staff/{id}/second-factor:
    delete:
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
  /api/stores:
    get:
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
  /api/today:
    get:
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
  /api/users:
    get:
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
    post:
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
  /api/users/confirmations:
    post:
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
  /api/users/directory/entries:
    post:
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
  /api/users/directory/ids:
    get:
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
  /api/users/imports:
    post:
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
  /api/users/imports/columns:
    post:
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
  /api/users/lookups:
    post:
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
  /api/users/me:
    delete:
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
    get:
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
    patch:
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
  /api/users/me/advertising:
    put:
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
  /api/users/me/confirmations:
    post:
      operationId: memberSendLinkAgain
      responses:
        "202":
          description: Accepted
        default:
          $ref: "#/components/responses/Problem"
      summary: Send the confirmation link again
      tags:
      - Member
  /api/users/me/email:
    post:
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
  /api/users/me/identification:
    get:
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
    post:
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
  /api/users/me/logins:
    get:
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
  /api/users/me/logins/{id}:
    delete:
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
  /api/users/me/passkeys:
    get:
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
    post:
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
  /api/users/me/passkeys/challenge:
    post:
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
  /api/users/me/passkeys/{id}:
    delete:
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
  /api/users/me/providers:
    get:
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
  /api/users/me/providers/{id}:
    delete:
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
  /api/users/me/record:
    get:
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
  /api/users/me/second-factor:
    delete:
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
    get:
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
    post:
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
  /api/users/me/second-factor/confirmation:
    post:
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
  /api/users/search:
    get:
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
  /api/users/{id}:
    delete:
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
    get:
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
  /api/users/{id}/advertising-consent:
    delete:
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
  /api/users/{id}/block:
    delete:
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
    put:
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
  /api/users/{id}/claim-links:
    post:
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
  /api/users/{id}/note:
    put:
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
  /api/users/{id}/record:
    get:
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
  /api/webhooks:
    get:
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
    post:
      operationId: webhookEndpointAdd
      requestBody:
        content:
          application/json:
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
  /api/webhooks/{id}:
    delete:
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
    get:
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
    put:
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
  /api/webhooks/{id}/deliveries:
    get:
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
  /api/webhooks/{id}/deliveries/{deliveryId}/resend:
    post:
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
  /api/webhooks/{id}/resend:
    post:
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
  /api/webhooks/{id}/secret:
    post:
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
  /api/webhooks/{id}/tests:
    post:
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
  /api/withdrawals:
    get:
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
  /api/withdrawals/{id}:
    delete:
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
  /api/withdrawals/{id}/receipt:
    post:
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
  /api/withdrawals/{id}/refusal:
    post:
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
    Conditions:
      type: object
      properties:
        deliveryCost:
          type: integer
          format: int64
        deliveryFreeFrom:
          type: integer
          format: int64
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
      - minimumAge
      - pricePerLitre
      - withdrawalDaysMin
      - zone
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
        kept:
          type: integer
          format: int32
        leftOut:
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
      - kept
      - leftOut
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
        withoutSize:
          type: integer
          format: int32
      required:
      - changed
      - created
      - examples
      - leftOut
      - readings
      - remarked
      - unchanged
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
      required:
      - at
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
        reservationWindow:
          type: string
          format: duration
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
    Vat:
      type: object
      properties:
        percent:
          type: number
    VatForm:
      type: object
      properties:
        percent:
          type: number
          maximum: 100
          minimum: 0
      required:
      - percent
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
        offered:
          type: array
          items:
            $ref: "#/components/schemas/WayForm"
          maxItems: 2147483647
          minItems: 1
        transferWithin:
          type: string
          format: duration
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
          maxItems: 6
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
