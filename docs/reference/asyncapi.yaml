# Generated from libs/contracts: mvn -pl libs/contracts -am test -Dtest=AsyncApiTest -Dwinemall.asyncapi.write=true
asyncapi: "3.0.0"
info:
  title: WineMall
  version: "2.2.0-SNAPSHOT"
  description: |
    All Kafka messages of WineMall.

    - The record's value is the payload as JSON. The headers are CloudEvents attributes (binary mode); `ce_type` is the message type.
    - Messages with the same key are usually in order. Retries and redrives may deliver one late, so consumers ignore events whose `version` is not newer than the last one.
    - Delivery is at least once, so consumers must be idempotent. A duplicate has the same `ce_id`. A retried command has the same `commandId` and gets the same reply.
    - New fields may be added: consumers ignore unknown fields. Optional fields are absent, never null.
    - Timestamps are in UTC, durations are ISO 8601 (`PT5M`), and amounts are in minor units of the shop's currency.
defaultContentType: application/json
channels:
  order.events:
    address: order.events
    summary: Order events.
    description: "Key: orderId. From order-service to order-orchestrator, user-service, product-service, notification-service."
    messages:
      OrderPlaced:
        $ref: "#/components/messages/OrderPlaced"
      OrderClaimed:
        $ref: "#/components/messages/OrderClaimed"
      OrderEmailCorrected:
        $ref: "#/components/messages/OrderEmailCorrected"
      PaymentExtended:
        $ref: "#/components/messages/PaymentExtended"
      PaymentPageOpened:
        $ref: "#/components/messages/PaymentPageOpened"
      PaymentMethodChosen:
        $ref: "#/components/messages/PaymentMethodChosen"
      PaymentRequestRevised:
        $ref: "#/components/messages/PaymentRequestRevised"
      OrderUpdated:
        $ref: "#/components/messages/OrderUpdated"
      OfflinePaymentRecorded:
        $ref: "#/components/messages/OfflinePaymentRecorded"
      PaymentAuthorized:
        $ref: "#/components/messages/PaymentAuthorized"
      OrderPaid:
        $ref: "#/components/messages/OrderPaid"
      PaymentTimedOut:
        $ref: "#/components/messages/PaymentTimedOut"
      OrderCancelRequested:
        $ref: "#/components/messages/OrderCancelRequested"
      OrderAdjusted:
        $ref: "#/components/messages/OrderAdjusted"
      AddressChanged:
        $ref: "#/components/messages/AddressChanged"
      OrderShipped:
        $ref: "#/components/messages/OrderShipped"
      ShipmentUndone:
        $ref: "#/components/messages/ShipmentUndone"
      OrderDelivered:
        $ref: "#/components/messages/OrderDelivered"
      DeliveryUndone:
        $ref: "#/components/messages/DeliveryUndone"
      PickupStoreRelocated:
        $ref: "#/components/messages/PickupStoreRelocated"
      ReadinessUndone:
        $ref: "#/components/messages/ReadinessUndone"
      OrderAddedToBox:
        $ref: "#/components/messages/OrderAddedToBox"
      WithdrawalRequested:
        $ref: "#/components/messages/WithdrawalRequested"
      WithdrawalEnded:
        $ref: "#/components/messages/WithdrawalEnded"
      OrderReady:
        $ref: "#/components/messages/OrderReady"
      OrderCollected:
        $ref: "#/components/messages/OrderCollected"
      OrderRefunded:
        $ref: "#/components/messages/OrderRefunded"
      RefundFailed:
        $ref: "#/components/messages/RefundFailed"
      PaymentDisputed:
        $ref: "#/components/messages/PaymentDisputed"
      PaymentChargedBack:
        $ref: "#/components/messages/PaymentChargedBack"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: order.events
  order.notices:
    address: order.notices
    summary: "Places on the waitlists of sales and on the lists of allocations, and withdrawal statements."
    description: "Key: customerId (SaleCancelled, WaitlistClosed, AllocationOffered, AllocationEnding, AllocationWithdrawn, BallotEntered, BallotEntryWithdrawn, BallotListed, BallotLost, BallotWinReduced, BallotEntryExcluded, BallotEntryReadmitted, AllocationRequestNotGranted), saleId (WaitlistJoined), statementId (WithdrawalStatementReceived). From order-service to notification-service."
    messages:
      SaleCancelled:
        $ref: "#/components/messages/SaleCancelled"
      WaitlistClosed:
        $ref: "#/components/messages/WaitlistClosed"
      AllocationOffered:
        $ref: "#/components/messages/AllocationOffered"
      AllocationEnding:
        $ref: "#/components/messages/AllocationEnding"
      AllocationWithdrawn:
        $ref: "#/components/messages/AllocationWithdrawn"
      BallotEntered:
        $ref: "#/components/messages/BallotEntered"
      BallotEntryWithdrawn:
        $ref: "#/components/messages/BallotEntryWithdrawn"
      BallotListed:
        $ref: "#/components/messages/BallotListed"
      BallotLost:
        $ref: "#/components/messages/BallotLost"
      BallotWinReduced:
        $ref: "#/components/messages/BallotWinReduced"
      BallotEntryExcluded:
        $ref: "#/components/messages/BallotEntryExcluded"
      BallotEntryReadmitted:
        $ref: "#/components/messages/BallotEntryReadmitted"
      AllocationRequestNotGranted:
        $ref: "#/components/messages/AllocationRequestNotGranted"
      WaitlistJoined:
        $ref: "#/components/messages/WaitlistJoined"
      WithdrawalStatementReceived:
        $ref: "#/components/messages/WithdrawalStatementReceived"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: order.notices
  order.invoices:
    address: order.invoices
    summary: Invoices and credit notes.
    description: "Key: orderId. From order-service to notification-service."
    messages:
      InvoiceIssued:
        $ref: "#/components/messages/InvoiceIssued"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: order.invoices
  order.settings:
    address: order.settings
    summary: The merchant's settings.
    description: "Key: shop. From order-service to user-service, product-service, coupon-service, order-orchestrator, notification-service."
    messages:
      SettingsChanged:
        $ref: "#/components/messages/SettingsChanged"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: order.settings
  order.outcomes:
    address: order.outcomes
    summary: Saga outcomes.
    description: "Key: orderId. From order-orchestrator to order-service, notification-service."
    messages:
      OrderCompleted:
        $ref: "#/components/messages/OrderCompleted"
      OrderBackordered:
        $ref: "#/components/messages/OrderBackordered"
      OrderStockCommitted:
        $ref: "#/components/messages/OrderStockCommitted"
      OrderStockAdjusted:
        $ref: "#/components/messages/OrderStockAdjusted"
      OrderCanceled:
        $ref: "#/components/messages/OrderCanceled"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: order.outcomes
  order.replies:
    address: order.replies
    summary: Replies to order-service.
    description: "Key: saleId (StockEarmarked, StockAllotted, AllotmentReduced, EarmarkSoldAtPos, AllotmentSoldAtPos, AllotmentRejected, AllotmentReturned), productId (ShortageChanged), orderId (CustomerNotified). From product-service, notification-service to order-service."
    messages:
      StockEarmarked:
        $ref: "#/components/messages/StockEarmarked"
      StockAllotted:
        $ref: "#/components/messages/StockAllotted"
      AllotmentReduced:
        $ref: "#/components/messages/AllotmentReduced"
      EarmarkSoldAtPos:
        $ref: "#/components/messages/EarmarkSoldAtPos"
      AllotmentSoldAtPos:
        $ref: "#/components/messages/AllotmentSoldAtPos"
      AllotmentRejected:
        $ref: "#/components/messages/AllotmentRejected"
      AllotmentReturned:
        $ref: "#/components/messages/AllotmentReturned"
      ShortageChanged:
        $ref: "#/components/messages/ShortageChanged"
      CustomerNotified:
        $ref: "#/components/messages/CustomerNotified"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: order.replies
  product.commands:
    address: product.commands
    summary: Stock commands.
    description: "Key: orderId (ReserveStock, CommitStock, AdjustHold, ReleaseStock, ReturnStock), saleId (EarmarkStock, AllotStock, ReduceAllotment, PromiseAllotment, ReturnAllotment). From order-orchestrator, order-service to product-service."
    messages:
      ReserveStock:
        $ref: "#/components/messages/ReserveStock"
      CommitStock:
        $ref: "#/components/messages/CommitStock"
      AdjustHold:
        $ref: "#/components/messages/AdjustHold"
      ReleaseStock:
        $ref: "#/components/messages/ReleaseStock"
      ReturnStock:
        $ref: "#/components/messages/ReturnStock"
      EarmarkStock:
        $ref: "#/components/messages/EarmarkStock"
      AllotStock:
        $ref: "#/components/messages/AllotStock"
      ReduceAllotment:
        $ref: "#/components/messages/ReduceAllotment"
      PromiseAllotment:
        $ref: "#/components/messages/PromiseAllotment"
      ReturnAllotment:
        $ref: "#/components/messages/ReturnAllotment"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: product.commands
  product.events:
    address: product.events
    summary: Product events.
    description: "Key: productId. From product-service to notification-service, order-service."
    messages:
      PackSizeChanged:
        $ref: "#/components/messages/PackSizeChanged"
      StockDepleted:
        $ref: "#/components/messages/StockDepleted"
      StockReplenished:
        $ref: "#/components/messages/StockReplenished"
      ReplenishmentFailed:
        $ref: "#/components/messages/ReplenishmentFailed"
      AdSuspensionRequested:
        $ref: "#/components/messages/AdSuspensionRequested"
      AdResumptionRequested:
        $ref: "#/components/messages/AdResumptionRequested"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: product.events
  product.replenishments:
    address: product.replenishments
    summary: Failed supplier requests.
    description: "Key: productId. From product-service to product-service."
    messages:
      RequestReplenishment:
        $ref: "#/components/messages/RequestReplenishment"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: product.replenishments
  coupon.commands:
    address: coupon.commands
    summary: Coupon commands.
    description: "Key: orderId. From order-orchestrator to coupon-service."
    messages:
      CheckCoupon:
        $ref: "#/components/messages/CheckCoupon"
      RedeemCoupon:
        $ref: "#/components/messages/RedeemCoupon"
      ReturnCoupon:
        $ref: "#/components/messages/ReturnCoupon"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: coupon.commands
  coupon.events:
    address: coupon.events
    summary: Coupon claim events.
    description: "Key: customerId. From coupon-service to notification-service, order-service."
    messages:
      CouponAssigned:
        $ref: "#/components/messages/CouponAssigned"
      CouponWaitlisted:
        $ref: "#/components/messages/CouponWaitlisted"
      CouponWaitlistLeft:
        $ref: "#/components/messages/CouponWaitlistLeft"
      CouponRevoked:
        $ref: "#/components/messages/CouponRevoked"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: coupon.events
  orchestrator.replies:
    address: orchestrator.replies
    summary: Replies of the saga's participants.
    description: "Key: orderId. From product-service, coupon-service to order-orchestrator."
    messages:
      StockReserved:
        $ref: "#/components/messages/StockReserved"
      StockRejected:
        $ref: "#/components/messages/StockRejected"
      StockBackordered:
        $ref: "#/components/messages/StockBackordered"
      StockCommitted:
        $ref: "#/components/messages/StockCommitted"
      HoldAdjusted:
        $ref: "#/components/messages/HoldAdjusted"
      StockCommitRejected:
        $ref: "#/components/messages/StockCommitRejected"
      StockSoldAtPos:
        $ref: "#/components/messages/StockSoldAtPos"
      StockReleased:
        $ref: "#/components/messages/StockReleased"
      StockReturned:
        $ref: "#/components/messages/StockReturned"
      CouponChecked:
        $ref: "#/components/messages/CouponChecked"
      CouponRedeemed:
        $ref: "#/components/messages/CouponRedeemed"
      CouponRejected:
        $ref: "#/components/messages/CouponRejected"
      CouponReturned:
        $ref: "#/components/messages/CouponReturned"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: orchestrator.replies
  user.events:
    address: user.events
    summary: User events.
    description: "Key: customerId. From user-service to notification-service, order-service, coupon-service."
    messages:
      CustomerRegistered:
        $ref: "#/components/messages/CustomerRegistered"
      CustomerChanged:
        $ref: "#/components/messages/CustomerChanged"
      GuestEmailCorrected:
        $ref: "#/components/messages/GuestEmailCorrected"
      CustomerBecameVip:
        $ref: "#/components/messages/CustomerBecameVip"
      CustomerDeleted:
        $ref: "#/components/messages/CustomerDeleted"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: user.events
  user.links:
    address: user.links
    summary: Requests for emails with a secret link.
    description: "Key: customerId. From user-service to notification-service."
    messages:
      EmailConfirmationRequested:
        $ref: "#/components/messages/EmailConfirmationRequested"
      ReminderRequested:
        $ref: "#/components/messages/ReminderRequested"
      PasswordResetRequested:
        $ref: "#/components/messages/PasswordResetRequested"
      LoginLinkRequested:
        $ref: "#/components/messages/LoginLinkRequested"
      AccountClaimRequested:
        $ref: "#/components/messages/AccountClaimRequested"
      StaffInvited:
        $ref: "#/components/messages/StaffInvited"
      PasswordChanged:
        $ref: "#/components/messages/PasswordChanged"
      PasskeyAdded:
        $ref: "#/components/messages/PasskeyAdded"
      SecurityChangeMade:
        $ref: "#/components/messages/SecurityChangeMade"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: user.links
  order.involvements:
    address: order.involvements
    summary: Writes by staff and API keys that concern an order or a customer.
    description: "Key: subjectId. From user-service, order-orchestrator, notification-service to order-service."
    messages:
      StaffInvolved:
        $ref: "#/components/messages/StaffInvolved"
    bindings:
      kafka:
        bindingVersion: "0.5.0"
        topic: order.involvements
  dead-letters:
    address: "{topic}.{consumer}.dlt"
    summary: "Records that a consumer could not handle, until an operator redrives or discards them."
    description: "Key, value and headers are those of the original record."
    parameters:
      topic:
        description: The original topic.
      consumer:
        description: The consumer that could not handle the record.
    messages:
      DeadLetter:
        $ref: "#/components/messages/DeadLetter"
operations:
  order-service.send.order.events:
    action: send
    channel:
      $ref: "#/channels/order.events"
    summary: "Sends the events of customers, operators, carriers and the payment provider."
    tags:
      - name: order-service
  order-orchestrator.receive.order.events:
    action: receive
    channel:
      $ref: "#/channels/order.events"
    summary: "Starts and continues the order's saga, and records the timeline."
    tags:
      - name: order-orchestrator
  user-service.receive.order.events:
    action: receive
    channel:
      $ref: "#/channels/order.events"
    summary: Makes the customer a VIP while a large order is paid and not refunded.
    tags:
      - name: user-service
    messages:
      - $ref: "#/channels/order.events/messages/OrderPaid"
      - $ref: "#/channels/order.events/messages/OrderCancelRequested"
      - $ref: "#/channels/order.events/messages/OrderAdjusted"
  product-service.receive.order.events:
    action: receive
    channel:
      $ref: "#/channels/order.events"
    summary: Lists the open orders of a wine that is taken off sale.
    tags:
      - name: product-service
    messages:
      - $ref: "#/channels/order.events/messages/OrderShipped"
      - $ref: "#/channels/order.events/messages/ShipmentUndone"
      - $ref: "#/channels/order.events/messages/OrderCollected"
  notification-service.receive.order.events:
    action: receive
    channel:
      $ref: "#/channels/order.events"
    summary: "Sends emails about payment, shipment, pick-up and withdrawals, and webhooks."
    tags:
      - name: notification-service
    messages:
      - $ref: "#/channels/order.events/messages/PaymentRequestRevised"
      - $ref: "#/channels/order.events/messages/OrderUpdated"
      - $ref: "#/channels/order.events/messages/OrderPaid"
      - $ref: "#/channels/order.events/messages/AddressChanged"
      - $ref: "#/channels/order.events/messages/OrderShipped"
      - $ref: "#/channels/order.events/messages/ShipmentUndone"
      - $ref: "#/channels/order.events/messages/PickupStoreRelocated"
      - $ref: "#/channels/order.events/messages/ReadinessUndone"
      - $ref: "#/channels/order.events/messages/WithdrawalRequested"
      - $ref: "#/channels/order.events/messages/WithdrawalEnded"
      - $ref: "#/channels/order.events/messages/OrderReady"
      - $ref: "#/channels/order.events/messages/OrderCollected"
  order-service.send.order.notices:
    action: send
    channel:
      $ref: "#/channels/order.notices"
    summary: Sends the events.
    tags:
      - name: order-service
  notification-service.receive.order.notices:
    action: receive
    channel:
      $ref: "#/channels/order.notices"
    summary: "Sends emails about waitlists, allocations and withdrawal statements."
    tags:
      - name: notification-service
  order-service.send.order.invoices:
    action: send
    channel:
      $ref: "#/channels/order.invoices"
    summary: Sends the event once the PDF is stored.
    tags:
      - name: order-service
  notification-service.receive.order.invoices:
    action: receive
    channel:
      $ref: "#/channels/order.invoices"
    summary: "Sends an email with the PDF, and a webhook."
    tags:
      - name: notification-service
  order-service.send.order.settings:
    action: send
    channel:
      $ref: "#/channels/order.settings"
    summary: "Sends all saved sections after each change, and when it starts."
    tags:
      - name: order-service
  user-service.receive.order.settings:
    action: receive
    channel:
      $ref: "#/channels/order.settings"
    summary: Stores the newest version in its own database.
    tags:
      - name: user-service
  product-service.receive.order.settings:
    action: receive
    channel:
      $ref: "#/channels/order.settings"
    summary: Stores the newest version in its own database.
    tags:
      - name: product-service
  coupon-service.receive.order.settings:
    action: receive
    channel:
      $ref: "#/channels/order.settings"
    summary: Stores the newest version in its own database.
    tags:
      - name: coupon-service
  order-orchestrator.receive.order.settings:
    action: receive
    channel:
      $ref: "#/channels/order.settings"
    summary: Stores the newest version in its own database.
    tags:
      - name: order-orchestrator
  notification-service.receive.order.settings:
    action: receive
    channel:
      $ref: "#/channels/order.settings"
    summary: "Stores the newest version in its own database, and tells the administrators of a new bank account."
    tags:
      - name: notification-service
  order-orchestrator.send.order.outcomes:
    action: send
    channel:
      $ref: "#/channels/order.outcomes"
    summary: Sends its decisions.
    tags:
      - name: order-orchestrator
  order-service.receive.order.outcomes:
    action: receive
    channel:
      $ref: "#/channels/order.outcomes"
    summary: "Updates the order, and captures the payment once the stock is committed."
    tags:
      - name: order-service
  notification-service.receive.order.outcomes:
    action: receive
    channel:
      $ref: "#/channels/order.outcomes"
    summary: Sends payment requests and cancellation emails.
    tags:
      - name: notification-service
    messages:
      - $ref: "#/channels/order.outcomes/messages/OrderCompleted"
      - $ref: "#/channels/order.outcomes/messages/OrderCanceled"
  product-service.send.order.replies:
    action: send
    channel:
      $ref: "#/channels/order.replies"
    summary: Replies to the commands.
    tags:
      - name: product-service
    messages:
      - $ref: "#/channels/order.replies/messages/StockEarmarked"
      - $ref: "#/channels/order.replies/messages/StockAllotted"
      - $ref: "#/channels/order.replies/messages/AllotmentReduced"
      - $ref: "#/channels/order.replies/messages/EarmarkSoldAtPos"
      - $ref: "#/channels/order.replies/messages/AllotmentSoldAtPos"
      - $ref: "#/channels/order.replies/messages/AllotmentRejected"
      - $ref: "#/channels/order.replies/messages/AllotmentReturned"
      - $ref: "#/channels/order.replies/messages/ShortageChanged"
  notification-service.send.order.replies:
    action: send
    channel:
      $ref: "#/channels/order.replies"
    summary: Starts the payment window of a customer who learns of the order by email.
    tags:
      - name: notification-service
    messages:
      - $ref: "#/channels/order.replies/messages/CustomerNotified"
  order-service.receive.order.replies:
    action: receive
    channel:
      $ref: "#/channels/order.replies"
    summary: "Opens the sale or reports the missing stock, and settles the allotment at the end. Starts payment windows."
    tags:
      - name: order-service
  order-orchestrator.send.product.commands:
    action: send
    channel:
      $ref: "#/channels/product.commands"
    summary: "Reserves, commits and releases the stock of an order."
    tags:
      - name: order-orchestrator
    messages:
      - $ref: "#/channels/product.commands/messages/ReserveStock"
      - $ref: "#/channels/product.commands/messages/CommitStock"
      - $ref: "#/channels/product.commands/messages/AdjustHold"
      - $ref: "#/channels/product.commands/messages/ReleaseStock"
      - $ref: "#/channels/product.commands/messages/ReturnStock"
  order-service.send.product.commands:
    action: send
    channel:
      $ref: "#/channels/product.commands"
    summary: Reserves and returns the stock of a sale.
    tags:
      - name: order-service
    messages:
      - $ref: "#/channels/product.commands/messages/EarmarkStock"
      - $ref: "#/channels/product.commands/messages/AllotStock"
      - $ref: "#/channels/product.commands/messages/ReduceAllotment"
      - $ref: "#/channels/product.commands/messages/PromiseAllotment"
      - $ref: "#/channels/product.commands/messages/ReturnAllotment"
  product-service.receive.product.commands:
    action: receive
    channel:
      $ref: "#/channels/product.commands"
    summary: Executes the commands.
    tags:
      - name: product-service
  product-service.send.product.events:
    action: send
    channel:
      $ref: "#/channels/product.events"
    summary: Sends the events.
    tags:
      - name: product-service
  notification-service.receive.product.events:
    action: receive
    channel:
      $ref: "#/channels/product.events"
    summary: "Sends emails to subscribers, stock managers and ad managers."
    tags:
      - name: notification-service
  order-service.receive.product.events:
    action: receive
    channel:
      $ref: "#/channels/product.events"
    summary: Counts the bottles in the cases of a new order.
    tags:
      - name: order-service
    messages:
      - $ref: "#/channels/product.events/messages/PackSizeChanged"
  product-service.send.product.replenishments:
    action: send
    channel:
      $ref: "#/channels/product.replenishments"
    summary: Sends a failed request to the dead-letter queue.
    tags:
      - name: product-service
  product-service.receive.product.replenishments:
    action: receive
    channel:
      $ref: "#/channels/product.replenishments"
    summary: Opens the request again when its dead letter is redriven.
    tags:
      - name: product-service
  order-orchestrator.send.coupon.commands:
    action: send
    channel:
      $ref: "#/channels/coupon.commands"
    summary: Redeems and returns the coupon of an order.
    tags:
      - name: order-orchestrator
  coupon-service.receive.coupon.commands:
    action: receive
    channel:
      $ref: "#/channels/coupon.commands"
    summary: Executes the commands.
    tags:
      - name: coupon-service
  coupon-service.send.coupon.events:
    action: send
    channel:
      $ref: "#/channels/coupon.events"
    summary: Sends the events.
    tags:
      - name: coupon-service
  notification-service.receive.coupon.events:
    action: receive
    channel:
      $ref: "#/channels/coupon.events"
    summary: "Sends emails about new coupons, and about joining a waitlist and its end."
    tags:
      - name: notification-service
  order-service.receive.coupon.events:
    action: receive
    channel:
      $ref: "#/channels/coupon.events"
    summary: Updates the customer's open pages.
    tags:
      - name: order-service
  product-service.send.orchestrator.replies:
    action: send
    channel:
      $ref: "#/channels/orchestrator.replies"
    summary: Replies to stock commands.
    tags:
      - name: product-service
    messages:
      - $ref: "#/channels/orchestrator.replies/messages/StockReserved"
      - $ref: "#/channels/orchestrator.replies/messages/StockRejected"
      - $ref: "#/channels/orchestrator.replies/messages/StockBackordered"
      - $ref: "#/channels/orchestrator.replies/messages/StockCommitted"
      - $ref: "#/channels/orchestrator.replies/messages/HoldAdjusted"
      - $ref: "#/channels/orchestrator.replies/messages/StockCommitRejected"
      - $ref: "#/channels/orchestrator.replies/messages/StockSoldAtPos"
      - $ref: "#/channels/orchestrator.replies/messages/StockReleased"
      - $ref: "#/channels/orchestrator.replies/messages/StockReturned"
  coupon-service.send.orchestrator.replies:
    action: send
    channel:
      $ref: "#/channels/orchestrator.replies"
    summary: Replies to coupon commands.
    tags:
      - name: coupon-service
    messages:
      - $ref: "#/channels/orchestrator.replies/messages/CouponChecked"
      - $ref: "#/channels/orchestrator.replies/messages/CouponRedeemed"
      - $ref: "#/channels/orchestrator.replies/messages/CouponRejected"
      - $ref: "#/channels/orchestrator.replies/messages/CouponReturned"
  order-orchestrator.receive.orchestrator.replies:
    action: receive
    channel:
      $ref: "#/channels/orchestrator.replies"
    summary: Continues the saga.
    tags:
      - name: order-orchestrator
  user-service.send.user.events:
    action: send
    channel:
      $ref: "#/channels/user.events"
    summary: Sends the events.
    tags:
      - name: user-service
  notification-service.receive.user.events:
    action: receive
    channel:
      $ref: "#/channels/user.events"
    summary: "Stores the address, language, groups and consent for emails."
    tags:
      - name: notification-service
    messages:
      - $ref: "#/channels/user.events/messages/CustomerRegistered"
      - $ref: "#/channels/user.events/messages/CustomerChanged"
      - $ref: "#/channels/user.events/messages/CustomerDeleted"
  order-service.receive.user.events:
    action: receive
    channel:
      $ref: "#/channels/user.events"
    summary: "Cancels the orders of customers who left unless they can be sent, ends their places on waitlists, and keeps their contact while money is owed. Records when accounts were blocked."
    tags:
      - name: order-service
    messages:
      - $ref: "#/channels/user.events/messages/CustomerChanged"
      - $ref: "#/channels/user.events/messages/CustomerDeleted"
  coupon-service.receive.user.events:
    action: receive
    channel:
      $ref: "#/channels/user.events"
    summary: Ends the places on waitlists of customers who left.
    tags:
      - name: coupon-service
    messages:
      - $ref: "#/channels/user.events/messages/CustomerDeleted"
  user-service.send.user.links:
    action: send
    channel:
      $ref: "#/channels/user.links"
    summary: Sends the requests.
    tags:
      - name: user-service
  notification-service.receive.user.links:
    action: receive
    channel:
      $ref: "#/channels/user.links"
    summary: Sends the emails.
    tags:
      - name: notification-service
  user-service.send.order.involvements:
    action: send
    channel:
      $ref: "#/channels/order.involvements"
    summary: Reports writes to accounts.
    tags:
      - name: user-service
  order-orchestrator.send.order.involvements:
    action: send
    channel:
      $ref: "#/channels/order.involvements"
    summary: Reports operator actions on sagas.
    tags:
      - name: order-orchestrator
  notification-service.send.order.involvements:
    action: send
    channel:
      $ref: "#/channels/order.involvements"
    summary: Reports resent emails.
    tags:
      - name: notification-service
  order-service.receive.order.involvements:
    action: receive
    channel:
      $ref: "#/channels/order.involvements"
    summary: Marks the outcomes of ballots.
    tags:
      - name: order-service
components:
  messages:
    OrderPlaced:
      name: OrderPlaced
      description: A customer placed an order. The saga decides whether it can be paid.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderPlaced
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderPlaced
        type: object
        required:
          - orderId
          - version
          - customerId
          - lines
          - whenOutOfStock
          - paymentWindow
          - unattendedPaymentWindow
          - waitUntil
          - placedAt
          - zone
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          lines:
            type: array
            items:
              $ref: "#/components/schemas/OrderLine"
          promoCode:
            $ref: "#/components/schemas/PromoCode"
          mailboxHash:
            type: string
            description: "The keyed hash of the customer's confirmed mailbox, by which a discount code counts its uses per customer; absent without a promo code or a confirmed address."
          whenOutOfStock:
            $ref: "#/components/schemas/WhenOutOfStock"
          saleId:
            $ref: "#/components/schemas/SaleId"
          paymentWindow:
            type: string
            format: duration
            description: "The time to pay, counted from the payment request."
          unattendedPaymentWindow:
            type: string
            format: duration
            description: The time to pay if the order was backordered.
          waitUntil:
            type: string
            format: date-time
            description: When the order leaves the backorder queue without stock.
          placedAt:
            type: string
            format: date-time
          delivery:
            title: DeliveryRate
            allOf:
              - $ref: "#/components/schemas/DeliveryRate"
            description: "The delivery rate, fixed when the order is placed; absent if the order is not shipped or delivery is free."
          zone:
            type: string
            description: "The shop's time zone, such as Asia/Seoul; a window of an hour or more never ends at night there."
          won:
            type: boolean
            description: "True if the order was won in a ballot, and otherwise absent."
          priceRequest:
            title: PriceRequest
            allOf:
              - $ref: "#/components/schemas/PriceRequest"
            description: Absent unless the order can get an automatic discount or has a promo code.
          agreedPriceTerms:
            title: PriceTerms
            allOf:
              - $ref: "#/components/schemas/PriceTerms"
            description: The price terms of the lapsed order that this one reinstates; otherwise absent.
          unattended:
            type: boolean
            description: "True if the order was placed while its customer may be away, and otherwise absent."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 1
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
            promoCode: K7QW-3MXP-9TRE
            mailboxHash: kX3vQ9tLm2Zr
            whenOutOfStock: BACKORDER
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            paymentWindow: PT5M
            unattendedPaymentWindow: PT30M
            waitUntil: "2026-01-02T03:30:00Z"
            placedAt: "2026-01-02T03:04:05.006007Z"
            delivery:
              zone: Mainland
              prices:
                - upTo: 6
                  cost: 3000
              freeFrom: 50000
            zone: Asia/Seoul
            won: true
            unattended: true
        - name: bare
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 1
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
            whenOutOfStock: CANCEL
            paymentWindow: PT5M
            unattendedPaymentWindow: PT30M
            waitUntil: "2026-01-02T03:30:00Z"
            placedAt: "2026-01-02T03:04:05.006007Z"
            zone: Asia/Seoul
        - name: agreed-price
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 1
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
                unitPrice: 400000
            whenOutOfStock: CANCEL
            paymentWindow: PT5M
            unattendedPaymentWindow: PT30M
            waitUntil: "2026-01-02T03:30:00Z"
            placedAt: "2026-01-02T03:04:05.006007Z"
            delivery:
              prices:
                - cost: 3000
            zone: Asia/Seoul
        - name: discounted
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 1
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
            promoCode: K7QW-3MXP-9TRE
            whenOutOfStock: CANCEL
            paymentWindow: PT5M
            unattendedPaymentWindow: PT5M
            waitUntil: "2026-01-02T03:04:05.006007Z"
            placedAt: "2026-01-02T03:04:05.006007Z"
            zone: UTC
            priceRequest:
              groups:
                - "00000000-0000-0000-0000-00000000000c"
              cases:
                - caseId: "00000000-0000-0000-0000-00000000000c"
                  quantity: 1
              hasPromoCode: true
            agreedPriceTerms:
              wines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  type: RED
                  reduced: false
              rules:
                - name:
                    en: Any twelve
                  percent: 10
                  minimumBottles: 12
                  wines:
                    types:
                      - RED
                    productIds:
                      - "0199a0b0-0000-7000-8000-000000000003"
              cases:
                - id: "00000000-0000-0000-0000-00000000000c"
                  name:
                    en: Pair
                  price: 700000
                  quantity: 1
                  parts:
                    - productId: "0199a0b0-0000-7000-8000-000000000003"
                      quantity: 2
    OrderClaimed:
      name: OrderClaimed
      description: "The owner of a guest's email address added the guest's order to their account, or the guest took it back."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderClaimed
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderClaimed
        type: object
        required:
          - orderId
          - version
          - customerId
          - claimedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            title: CustomerId
            allOf:
              - $ref: "#/components/schemas/CustomerId"
            description: The customer who owns the order from now on.
          claimedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            claimedAt: "2026-01-02T03:04:05.006007Z"
    OrderEmailCorrected:
      name: OrderEmailCorrected
      description: "The email address of the order's guest was corrected. If the order is ready for pick-up, an `OrderReady` with a new code follows. The saga does not read this event."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderEmailCorrected
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderEmailCorrected
        type: object
        required:
          - orderId
          - version
          - customerId
          - customerVersion
          - correctedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          customerVersion:
            type: integer
            format: int64
            description: The version of the guest that has the new address.
          correctedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            customerVersion: 2
            correctedAt: "2026-01-02T03:04:05.006007Z"
    PaymentExtended:
      name: PaymentExtended
      description: The payment deadline was extended.
      headers:
        type: object
        properties:
          ce_type:
            const: PaymentExtended
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PaymentExtended
        type: object
        required:
          - orderId
          - version
          - paymentDueAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          paymentDueAt:
            type: string
            format: date-time
            description: The new deadline.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 3
            paymentDueAt: "2026-01-02T03:04:05.006007Z"
    PaymentPageOpened:
      name: PaymentPageOpened
      description: "The customer has gone to the payment provider's page, which postpones the payment request email. The order keeps its status, and the saga does not read this event."
      headers:
        type: object
        properties:
          ce_type:
            const: PaymentPageOpened
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PaymentPageOpened
        type: object
        required:
          - orderId
          - version
          - openedAt
          - paymentDueAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          openedAt:
            type: string
            format: date-time
          paymentDueAt:
            type: string
            format: date-time
            description: The payment deadline.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 3
            openedAt: "2026-01-02T03:04:05.006007Z"
            paymentDueAt: "2026-01-02T03:30:00Z"
    PaymentMethodChosen:
      name: PaymentMethodChosen
      description: The customer will pay at pick-up or by transfer. Resent if the customer changes the payment method.
      headers:
        type: object
        properties:
          ce_type:
            const: PaymentMethodChosen
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PaymentMethodChosen
        type: object
        required:
          - orderId
          - version
          - customerId
          - method
          - amount
          - paymentDueAt
          - chosenAt
          - lines
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          method:
            $ref: "#/components/schemas/PaymentMethod"
          amount:
            type: integer
            format: int64
            description: "The outstanding balance, in minor units."
          paymentDueAt:
            type: string
            format: date-time
          code:
            type: string
            description: The pick-up code shown by the customer at the counter; it and the store are absent for a transfer.
          storeName:
            $ref: "#/components/schemas/LocalizedText"
          storeAddress:
            $ref: "#/components/schemas/LocalizedText"
          storeHours:
            $ref: "#/components/schemas/LocalizedText"
          chosenAt:
            type: string
            format: date-time
          lines:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: The reserved lines.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 4
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            method: AT_PICKUP
            amount: 939000
            paymentDueAt: "2026-01-02T03:04:05.006007Z"
            code: "123456"
            storeName:
              en: Seoul
            storeAddress:
              en: "110 Sejong-daero"
            storeHours:
              en: "10:00 to 20:00"
            chosenAt: "2026-01-02T03:04:05.006007Z"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
        - name: transfer
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 4
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            method: TRANSFER
            amount: 939000
            paymentDueAt: "2026-01-02T03:04:05.006007Z"
            chosenAt: "2026-01-02T03:04:05.006007Z"
            lines: []
    PaymentRequestRevised:
      name: PaymentRequestRevised
      description: "The amount, the deadline or the bank account differs from what the customer was last asked to pay. The saga does not read this event."
      headers:
        type: object
        properties:
          ce_type:
            const: PaymentRequestRevised
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PaymentRequestRevised
        type: object
        required:
          - orderId
          - version
          - customerId
          - method
          - amount
          - revisedAt
          - lines
          - discount
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          method:
            $ref: "#/components/schemas/PaymentMethod"
          amount:
            type: integer
            format: int64
            description: "The outstanding balance, in minor units; 0 if a paid order is no longer underpaid."
          paymentDueAt:
            type: string
            format: date-time
            description: The payment deadline; absent for a paid order with an outstanding balance.
          code:
            type: string
            description: "The pick-up code shown by the customer at the counter, if the order has one."
          newAccount:
            title: TransferAccount
            allOf:
              - $ref: "#/components/schemas/TransferAccount"
            description: The new bank account; present only if it has changed.
          revisedAt:
            type: string
            format: date-time
          lines:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: The order's remaining lines.
          discount:
            type: integer
            format: int64
            description: "The discount on these lines, in minor units."
          savings:
            type: array
            items:
              $ref: "#/components/schemas/NamedSaving"
            description: "The automatic discounts and the savings of mixed cases, which are part of `discount`; absent if there are none."
          afterOutage:
            type: boolean
            description: "True if the deadline has moved because the shop could not take payments, and otherwise absent."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            method: TRANSFER
            amount: 942000
            paymentDueAt: "2026-01-02T03:04:05.006007Z"
            newAccount:
              bank: Hana
              number: "987-654"
              holder: Cellar Ltd
            revisedAt: "2026-01-02T03:04:05.006007Z"
            lines: []
            discount: 0
            afterOutage: true
        - name: paid
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 9
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            method: AT_PICKUP
            amount: 39000
            code: "123456"
            revisedAt: "2026-01-02T03:04:05.006007Z"
            lines: []
            discount: 0
        - name: discounted
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            method: PROVIDER
            amount: 939000
            paymentDueAt: "2026-01-02T03:04:05.006007Z"
            revisedAt: "2026-01-02T03:04:05.006007Z"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            discount: 50000
            savings:
              - name:
                  en: Any three
                amount: 30000
    OrderUpdated:
      name: OrderUpdated
      description: "The order has changed in a way that no other message reports, for example because it was packed or put on hold. It only causes a webhook, and the saga does not read it."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderUpdated
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderUpdated
        type: object
        required:
          - orderId
          - version
          - updatedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          updatedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            updatedAt: "2026-01-02T03:04:05.006007Z"
    OfflinePaymentRecorded:
      name: OfflinePaymentRecorded
      description: "Staff recorded an offline payment transaction or reversed such an entry, or an online payment for the same order was returned. Amounts are in minor units."
      headers:
        type: object
        properties:
          ce_type:
            const: OfflinePaymentRecorded
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OfflinePaymentRecorded
        type: object
        required:
          - orderId
          - version
          - customerId
          - kind
          - amount
          - missing
          - surplus
          - by
          - recordedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          kind:
            $ref: "#/components/schemas/Kind"
          amount:
            type: integer
            format: int64
          missing:
            type: integer
            format: int64
            description: The outstanding balance afterwards.
          surplus:
            type: integer
            format: int64
            description: The overpayment that staff must refund afterwards.
          by:
            type: string
            description: The name of the staff member; empty if the order was paid twice.
          recordedAt:
            type: string
            format: date-time
          movedTo:
            title: OrderId
            allOf:
              - $ref: "#/components/schemas/OrderId"
            description: The new order to which this lapsed order's payment was moved; otherwise absent.
          balanceSettled:
            type: boolean
            description: "True if the money leaves no balance, but no `OrderPaid` confirms it; otherwise absent."
          paidTwice:
            type: boolean
            description: True if the provider has returned an online payment for an order that was paid offline; otherwise absent.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            kind: RECEIVED
            amount: 900000
            missing: 39000
            surplus: 0
            by: Mina
            recordedAt: "2026-01-02T03:04:05.006007Z"
        - name: moved
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            kind: RECEIVED
            amount: 900000
            missing: 0
            surplus: 0
            by: Mina
            recordedAt: "2026-01-02T03:04:05.006007Z"
            movedTo: "0199a0b0-0000-7000-8000-000000000099"
        - name: settled
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            kind: RECEIVED
            amount: 900000
            missing: 0
            surplus: 0
            by: Mina
            recordedAt: "2026-01-02T03:04:05.006007Z"
            balanceSettled: true
        - name: paid-twice
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            kind: REPAID
            amount: 900000
            missing: 0
            surplus: 0
            by: ""
            recordedAt: "2026-01-02T03:04:05.006007Z"
            paidTwice: true
    PaymentAuthorized:
      name: PaymentAuthorized
      description: "The payment provider authorised the payment, or staff recorded it. The order is paid once the stock is committed."
      headers:
        type: object
        properties:
          ce_type:
            const: PaymentAuthorized
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PaymentAuthorized
        type: object
        required:
          - orderId
          - version
          - authorizedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          authorizedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 4
            authorizedAt: "2026-01-02T03:04:05.006007Z"
    OrderPaid:
      name: OrderPaid
      description: The payment was captured; the order will be shipped.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderPaid
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderPaid
        type: object
        required:
          - orderId
          - version
          - customerId
          - units
          - total
          - paidAt
          - purchase
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          units:
            type: integer
            format: int32
            description: "The sum over all lines, in which a case counts once."
          total:
            type: integer
            format: int64
            description: The order total in minor units.
          paidAt:
            type: string
            format: date-time
          purchase:
            $ref: "#/components/schemas/Purchase"
          repeated:
            type: boolean
            description: True if staff have withdrawn an earlier payment of the order; otherwise absent.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            units: 3
            total: 939000
            paidAt: "2026-01-02T03:04:05.006007Z"
            purchase:
              lines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  title:
                    en: 샤또 마고 2015
                  unitPrice: 450000
                  quantity: 2
                - productId: "0199a0b0-0000-7000-8000-000000000004"
                  title:
                    en: Chablis "Les Clos"
                  unitPrice: 89000
                  quantity: 1
              discount: 50000
              storeName:
                en: WineMall Seoul
                ko: 와인몰 서울
              storeAddress:
                en: "1 Sejong-daero, Seoul"
                ko: 서울시 중구 세종대로 1
              toAddress: false
              termsVersion: "2026-01-01"
              withdrawalDays: 7
        - name: delivery
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            units: 3
            total: 939000
            paidAt: "2026-01-02T03:04:05.006007Z"
            purchase:
              lines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  title:
                    en: 샤또 마고 2015
                  unitPrice: 450000
                  quantity: 2
                - productId: "0199a0b0-0000-7000-8000-000000000004"
                  title:
                    en: Chablis "Les Clos"
                  unitPrice: 89000
                  quantity: 1
              discount: 53000
              deliveryCost: 3000
              toAddress: true
              deliveryAddress: "1 Sejong-daero, Seoul 04524"
              withdrawalDays: 7
              vat:
                percent: 10
                amount: 85364
        - name: export
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            units: 3
            total: 939000
            paidAt: "2026-01-02T03:04:05.006007Z"
            purchase:
              lines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  title:
                    en: 샤또 마고 2015
                  unitPrice: 450000
                  quantity: 2
                - productId: "0199a0b0-0000-7000-8000-000000000004"
                  title:
                    en: Chablis "Les Clos"
                  unitPrice: 89000
                  quantity: 1
              discount: 53000
              deliveryCost: 3000
              toAddress: true
              deliveryAddress: "1 Chiyoda, Tokyo 100-0001, JP"
              withdrawalDays: 7
              vat:
                percent: 0
                amount: 0
                export: true
        - name: replacement
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            units: 3
            total: 939000
            paidAt: "2026-01-02T03:04:05.006007Z"
            purchase:
              lines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  title:
                    en: 샤또 마고 2015
                  unitPrice: 450000
                  quantity: 2
                - productId: "0199a0b0-0000-7000-8000-000000000004"
                  title:
                    en: Chablis "Les Clos"
                  unitPrice: 89000
                  quantity: 1
              discount: 50000
              storeName:
                en: WineMall Seoul
                ko: 와인몰 서울
              storeAddress:
                en: "1 Sejong-daero, Seoul"
                ko: 서울시 중구 세종대로 1
              toAddress: false
              termsVersion: "2026-01-01"
              replaces: "0199a0b0-0000-7000-8000-000000000001"
              withdrawalDays: 7
        - name: discounted
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            units: 3
            total: 939000
            paidAt: "2026-01-02T03:04:05.006007Z"
            purchase:
              lines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  title:
                    en: 샤또 마고 2015
                  unitPrice: 450000
                  quantity: 2
                - productId: "0199a0b0-0000-7000-8000-000000000004"
                  title:
                    en: Chablis "Les Clos"
                  unitPrice: 89000
                  quantity: 1
              discount: 50000
              toAddress: false
              withdrawalDays: 7
              savings:
                - name:
                    en: Any three
                  amount: 30000
              promoCode: SPRING
              giftMessage: Happy birthday!
        - name: repeated
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            units: 3
            total: 939000
            paidAt: "2026-01-02T03:04:05.006007Z"
            purchase:
              lines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  title:
                    en: 샤또 마고 2015
                  unitPrice: 450000
                  quantity: 2
                - productId: "0199a0b0-0000-7000-8000-000000000004"
                  title:
                    en: Chablis "Les Clos"
                  unitPrice: 89000
                  quantity: 1
              discount: 50000
              storeName:
                en: WineMall Seoul
                ko: 와인몰 서울
              storeAddress:
                en: "1 Sejong-daero, Seoul"
                ko: 서울시 중구 세종대로 1
              toAddress: false
              termsVersion: "2026-01-01"
              withdrawalDays: 7
            repeated: true
    PaymentTimedOut:
      name: PaymentTimedOut
      description: The order was not paid in time. Its stock and coupon have to be released.
      headers:
        type: object
        properties:
          ce_type:
            const: PaymentTimedOut
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PaymentTimedOut
        type: object
        required:
          - orderId
          - version
          - dueAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          dueAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 4
            dueAt: "2026-01-02T03:30:00Z"
    OrderCancelRequested:
      name: OrderCancelRequested
      description: "The customer or an operator cancelled the order, or the payment could not be captured in time. Final: earlier and later messages about the order do not change it."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderCancelRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderCancelRequested
        type: object
        required:
          - orderId
          - version
          - reason
          - requestedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          reason:
            title: CancelReason
            allOf:
              - $ref: "#/components/schemas/CancelReason"
            description: "The cancellation reason: CUSTOMER_REQUEST, OPERATOR, OVERDUE or AMOUNT_MISMATCH. An order whose payment staff have withdrawn can also end with PAYMENT_TIMEOUT or SOLD_AT_POS."
          note:
            type: string
            description: The customer's or operator's comment.
          requestedAt:
            type: string
            format: date-time
          writtenOff:
            type: array
            items:
              $ref: "#/components/schemas/OrderLine"
            description: The refunded units that are not restocked; absent if there are none.
          message:
            type: string
            description: The operator's message to the customer.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 3
            reason: OPERATOR
            note: "customer called: 주소를 잘못 적음"
            requestedAt: "2026-01-02T03:04:05.006007Z"
            writtenOff:
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
            message: Cancelled as you asked.
        - name: bare
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 3
            reason: CUSTOMER_REQUEST
            requestedAt: "2026-01-02T03:04:05.006007Z"
    OrderAdjusted:
      name: OrderAdjusted
      description: "The order was partially cancelled or refunded, and continues with the remaining items. Sent again until the saga has published `OrderStockAdjusted`."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderAdjusted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderAdjusted
        type: object
        required:
          - orderId
          - version
          - customerId
          - removed
          - remaining
          - total
          - adjustedAt
          - promoCodeLapsed
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          removed:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: The cancelled or refunded units; empty if only units that were written off are for sale again.
          remaining:
            type: array
            items:
              $ref: "#/components/schemas/AdjustedLine"
            description: The remaining quantity of each wine.
          total:
            type: integer
            format: int64
            description: "The remaining total, in minor units."
          adjustedAt:
            type: string
            format: date-time
          repriced:
            type: integer
            format: int64
            description: "The price increase of the remaining items, in minor units; absent if there is none."
          promoCodeLapsed:
            type: boolean
            description: "Whether the order has lost all of its discount in this way, so that its coupon is to be returned."
          repricing:
            title: Repricing
            allOf:
              - $ref: "#/components/schemas/Repricing"
            description: The reasons for `repriced`.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            removed:
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            remaining:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
                writtenOff: 0
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 0
                writtenOff: 1
            total: 850000
            adjustedAt: "2026-01-02T03:04:05.006007Z"
            promoCodeLapsed: false
        - name: cases
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            removed:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Margaux
                unitPrice: 600000
                quantity: 1
                packSize: 6
            remaining:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
                writtenOff: 0
                packSize: 6
            total: 1200000
            adjustedAt: "2026-01-02T03:04:05.006007Z"
            promoCodeLapsed: false
        - name: repriced
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            removed:
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            remaining:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
                writtenOff: 0
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 0
                writtenOff: 1
            total: 850000
            adjustedAt: "2026-01-02T03:04:05.006007Z"
            repriced: 45000
            promoCodeLapsed: true
            repricing:
              savingLost: 0
              promoCodeLost: 45000
              deliveryAdded: 0
    AddressChanged:
      name: AddressChanged
      description: "The delivery address, courier note or pick-up store of a paid order changed. An order that was ready for pick-up is being prepared again."
      headers:
        type: object
        properties:
          ce_type:
            const: AddressChanged
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AddressChanged
        type: object
        required:
          - orderId
          - version
          - customerId
          - byStaff
          - changedAt
          - deliveryAddress
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          byStaff:
            type: boolean
            description: Whether staff made the change rather than the customer.
          changedAt:
            type: string
            format: date-time
          deliveryAddress:
            type: string
            description: "The delivery or store address on one line, without name and phone."
          storeName:
            title: LocalizedText
            allOf:
              - $ref: "#/components/schemas/LocalizedText"
            description: The store's name; pick-up only.
          storeAddress:
            title: LocalizedText
            allOf:
              - $ref: "#/components/schemas/LocalizedText"
            description: The store's address; pick-up only.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            byStaff: true
            changedAt: "2026-01-02T03:04:05.006007Z"
            deliveryAddress: "1 Sejong-daero, Seoul 04524"
        - name: pickup
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            byStaff: true
            changedAt: "2026-01-02T03:04:05.006007Z"
            deliveryAddress: Seoul
            storeName:
              en: Cellar
              ko: 셀러
            storeAddress:
              en: Seoul
              ko: 서울
    OrderShipped:
      name: OrderShipped
      description: The order was handed to the carrier. Resent when a parcel is added.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderShipped
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderShipped
        type: object
        required:
          - orderId
          - version
          - customerId
          - carrier
          - shippedAt
          - corrected
          - parcels
          - lines
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          carrier:
            type: string
          shippedAt:
            type: string
            format: date-time
          corrected:
            type: boolean
            description: Whether an earlier event had the wrong carrier or tracking number.
          parcels:
            type: array
            items:
              $ref: "#/components/schemas/Parcel"
            description: All parcels of the order; at least one.
          lines:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: The shipped lines.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            carrier: CJ Logistics
            shippedAt: "2026-01-02T03:04:05.006007Z"
            corrected: true
            parcels:
              - trackingNumber: "5812-0034-7719"
                trackingUrl: https://carrier.example/581200347719
              - trackingNumber: "5812-0034-7720"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
        - name: bare
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            carrier: CJ Logistics
            shippedAt: "2026-01-02T03:04:05.006007Z"
            corrected: false
            parcels:
              - trackingNumber: "5812-0034-7719"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
        - name: titled
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            carrier: CJ Logistics
            shippedAt: "2026-01-02T03:04:05.006007Z"
            corrected: false
            parcels:
              - trackingNumber: "5812-0034-7719"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Château Margaux 2015
                  ko: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
        - name: case
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 8
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            carrier: DHL
            shippedAt: "2026-01-02T03:04:05.006007Z"
            corrected: false
            parcels:
              - trackingNumber: "123"
            lines:
              - productId: "00000000-0000-0000-0000-00000000000c"
                title:
                  en: Pair
                unitPrice: 800000
                quantity: 1
                packSize: 2
                contents:
                  - productId: "0199a0b0-0000-7000-8000-000000000003"
                    title:
                      en: Margaux
                    quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Margaux
                unitPrice: 400000
                quantity: 1
                caseName:
                  en: Pair
    ShipmentUndone:
      name: ShipmentUndone
      description: "The order was not handed to the carrier after all, and is being prepared again."
      headers:
        type: object
        properties:
          ce_type:
            const: ShipmentUndone
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ShipmentUndone
        type: object
        required:
          - orderId
          - version
          - customerId
          - withdrawnAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          withdrawnAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            withdrawnAt: "2026-01-02T03:04:05.006007Z"
    OrderDelivered:
      name: OrderDelivered
      description: The carrier delivered the order.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderDelivered
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderDelivered
        type: object
        required:
          - orderId
          - version
          - customerId
          - deliveredAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          deliveredAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            deliveredAt: "2026-01-02T03:04:05.006007Z"
    DeliveryUndone:
      name: DeliveryUndone
      description: "The delivery was recorded by mistake, and the order is still on its way."
      headers:
        type: object
        properties:
          ce_type:
            const: DeliveryUndone
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: DeliveryUndone
        type: object
        required:
          - orderId
          - version
          - customerId
          - withdrawnAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          withdrawnAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            withdrawnAt: "2026-01-02T03:04:05.006007Z"
    PickupStoreRelocated:
      name: PickupStoreRelocated
      description: The order's pick-up store has a new address.
      headers:
        type: object
        properties:
          ce_type:
            const: PickupStoreRelocated
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PickupStoreRelocated
        type: object
        required:
          - orderId
          - version
          - customerId
          - storeName
          - storeAddress
          - storeHours
          - movedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          storeName:
            $ref: "#/components/schemas/LocalizedText"
          storeAddress:
            $ref: "#/components/schemas/LocalizedText"
          storeHours:
            $ref: "#/components/schemas/LocalizedText"
          movedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            storeName:
              en: WineMall Seoul
            storeAddress:
              en: "2 Eulji-ro, Seoul"
            storeHours:
              en: daily from 10 to 20
            movedAt: "2026-01-02T03:04:05.006007Z"
    ReadinessUndone:
      name: ReadinessUndone
      description: "The order was marked as ready by mistake, and is being prepared again. Its code is no longer valid."
      headers:
        type: object
        properties:
          ce_type:
            const: ReadinessUndone
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReadinessUndone
        type: object
        required:
          - orderId
          - version
          - customerId
          - withdrawnAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          withdrawnAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            withdrawnAt: "2026-01-02T03:04:05.006007Z"
    OrderAddedToBox:
      name: OrderAddedToBox
      description: "The customer or staff have added this unpaid order to the box of a paid one, with which it shares the delivery cost."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderAddedToBox
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderAddedToBox
        type: object
        required:
          - orderId
          - version
          - customerId
          - boxId
          - addedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          boxId:
            title: OrderId
            allOf:
              - $ref: "#/components/schemas/OrderId"
            description: The order with which the box began.
          addedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            boxId: "0199a0b0-0000-7000-8000-000000000060"
            addedAt: "2026-01-02T03:04:05.006007Z"
    WithdrawalRequested:
      name: WithdrawalRequested
      description: The customer exercised the right of withdrawal for these units.
      headers:
        type: object
        properties:
          ce_type:
            const: WithdrawalRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: WithdrawalRequested
        type: object
        required:
          - orderId
          - version
          - customerId
          - line
          - requestedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          line:
            $ref: "#/components/schemas/PricedLine"
          requestedAt:
            type: string
            format: date-time
          reason:
            title: WithdrawalReason
            allOf:
              - $ref: "#/components/schemas/WithdrawalReason"
            description: The return reason; absent means a change of mind.
          refund:
            type: integer
            format: int64
            description: "What this return adds to the refund of the earlier open ones, in minor units; absent if the event is republished after the return was settled."
          repricing:
            title: Repricing
            allOf:
              - $ref: "#/components/schemas/Repricing"
            description: Why the refund is less than the price of the units; absent if it is not.
          moreLines:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: The other wines of the same request; absent if there are none.
          inShop:
            type: boolean
            description: "True if the order has not left the shop, so that there is nothing to return; otherwise absent."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            line:
              productId: "0199a0b0-0000-7000-8000-000000000003"
              title:
                en: Margaux
              unitPrice: 600000
              quantity: 1
            requestedAt: "2026-01-02T03:04:05.006007Z"
        - name: damaged
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            line:
              productId: "0199a0b0-0000-7000-8000-000000000003"
              title:
                en: Margaux
              unitPrice: 600000
              quantity: 1
            requestedAt: "2026-01-02T03:04:05.006007Z"
            reason: DAMAGED
        - name: repriced
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            line:
              productId: "0199a0b0-0000-7000-8000-000000000003"
              title:
                en: Margaux
              unitPrice: 600000
              quantity: 1
            requestedAt: "2026-01-02T03:04:05.006007Z"
            refund: 555000
            repricing:
              savingLost: 45000
              promoCodeLost: 0
              deliveryAdded: 0
            moreLines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Margaux
                unitPrice: 600000
                quantity: 1
            inShop: true
    WithdrawalEnded:
      name: WithdrawalEnded
      description: A withdrawal has ended without a refund.
      headers:
        type: object
        properties:
          ce_type:
            const: WithdrawalEnded
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: WithdrawalEnded
        type: object
        required:
          - orderId
          - version
          - customerId
          - line
          - rejected
          - endedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          line:
            $ref: "#/components/schemas/PricedLine"
          rejected:
            type: boolean
            description: "True if staff have ended it, and false if the customer keeps the wine."
          message:
            type: string
            description: The reason that staff wrote for the customer.
          endedAt:
            type: string
            format: date-time
          received:
            type: boolean
            description: "True if staff have taken the units back, and otherwise absent."
          repricing:
            title: Repricing
            allOf:
              - $ref: "#/components/schemas/Repricing"
            description: The price increase of the remaining items that was withheld from the refund.
          deduction:
            type: integer
            format: int64
            description: "The amount that staff withheld, in minor units; absent if there is none."
          moreLines:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: The other items that have ended with it; absent if there are none.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            line:
              productId: "0199a0b0-0000-7000-8000-000000000003"
              title:
                en: Margaux
              unitPrice: 600000
              quantity: 1
            rejected: true
            message: It was opened.
            endedAt: "2026-01-02T03:04:05.006007Z"
        - name: bare
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            line:
              productId: "0199a0b0-0000-7000-8000-000000000003"
              title:
                en: Margaux
              unitPrice: 600000
              quantity: 1
            rejected: false
            endedAt: "2026-01-02T03:04:05.006007Z"
        - name: received
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            line:
              productId: "0199a0b0-0000-7000-8000-000000000003"
              title:
                en: Margaux
              unitPrice: 600000
              quantity: 1
            rejected: true
            endedAt: "2026-01-02T03:04:05.006007Z"
            received: true
            repricing:
              savingLost: 45000
              promoCodeLost: 0
              deliveryAdded: 0
            deduction: 555000
            moreLines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Margaux
                unitPrice: 600000
                quantity: 1
    OrderReady:
      name: OrderReady
      description: The order is ready for pick-up.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderReady
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderReady
        type: object
        required:
          - orderId
          - version
          - customerId
          - code
          - storeName
          - storeAddress
          - storeHours
          - collectBy
          - readyAt
          - extended
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          code:
            type: string
            description: The pick-up code.
          storeName:
            $ref: "#/components/schemas/LocalizedText"
          storeAddress:
            $ref: "#/components/schemas/LocalizedText"
          storeHours:
            $ref: "#/components/schemas/LocalizedText"
          collectBy:
            type: string
            format: date-time
            description: "The pick-up deadline, after which the order is cancelled."
          readyAt:
            type: string
            format: date-time
          extended:
            type: boolean
            description: "Whether the order was ready before, and has a later `collectBy` now."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            code: "012345"
            storeName:
              en: WineMall Seoul
              ko: 와인몰 서울
            storeAddress:
              en: "1 Sejong-daero, Seoul"
              ko: 서울시 중구 세종대로 1
            storeHours:
              en: daily from 10 to 20
              ko: 매일 10시부터 20시까지
            collectBy: "2026-01-02T03:04:05.006007Z"
            readyAt: "2026-01-02T03:04:05.006007Z"
            extended: false
        - name: extended
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 6
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            code: "012345"
            storeName:
              en: WineMall Seoul
              ko: 와인몰 서울
            storeAddress:
              en: "1 Sejong-daero, Seoul"
              ko: 서울시 중구 세종대로 1
            storeHours:
              en: daily from 10 to 20
              ko: 매일 10시부터 20시까지
            collectBy: "2026-01-02T03:04:05.006007Z"
            readyAt: "2026-01-02T03:04:05.006007Z"
            extended: true
    OrderCollected:
      name: OrderCollected
      description: The customer collected the order in the shop.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderCollected
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderCollected
        type: object
        required:
          - orderId
          - version
          - customerId
          - collectedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          collectedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            collectedAt: "2026-01-02T03:04:05.006007Z"
    OrderRefunded:
      name: OrderRefunded
      description: The customer received a refund.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderRefunded
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderRefunded
        type: object
        required:
          - orderId
          - version
          - customerId
          - amount
          - refundedAt
          - inFull
          - removed
          - kept
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          amount:
            type: integer
            format: int64
            description: The refund amount in minor units.
          refundedAt:
            type: string
            format: date-time
          settlement:
            type: string
            description: "How staff paid it, in their words for the customer; absent if the payment provider did."
          message:
            type: string
            description: The staff message to the customer.
          inFull:
            type: boolean
            description: Whether the payment is now fully refunded.
          removed:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: "The units that this refund is for, which are none if only the price was lowered."
          kept:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: "The units that the order still has, without `awaited`."
          repriced:
            type: integer
            format: int64
            description: "The price increase described in `OrderAdjusted`, which is deducted from the refund."
          deduction:
            type: integer
            format: int64
            description: "The amount that staff chose not to refund for the removed units, in minor units; absent if there is none."
          delivery:
            type: integer
            format: int64
            description: The part of the amount that is for the delivery; absent if there is none.
          bought:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: The units that were paid for; absent if the order still has all of them.
          repricing:
            title: Repricing
            allOf:
              - $ref: "#/components/schemas/Repricing"
            description: The reasons for `repriced`.
          awaited:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: The units of a return that are neither received nor refunded; absent if there are none.
          notReceived:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
            description: "The units that were missing when staff received and closed a return, and are among `kept`; absent if there are none."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 8
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            amount: 939000
            refundedAt: "2026-01-02T03:04:05.006007Z"
            inFull: false
            removed:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            kept: []
        - name: settled
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 8
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            amount: 939000
            refundedAt: "2026-01-02T03:04:05.006007Z"
            settlement: Bank transfer
            message: We are sorry about the cork
            inFull: true
            removed:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            kept: []
        - name: titled
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 8
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            amount: 939000
            refundedAt: "2026-01-02T03:04:05.006007Z"
            inFull: false
            removed:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Château Margaux 2015
                  ko: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
            kept:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Château Margaux 2015
                  ko: 샤또 마고 2015
                unitPrice: 450000
                quantity: 1
        - name: less
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 8
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            amount: 939000
            refundedAt: "2026-01-02T03:04:05.006007Z"
            inFull: false
            removed:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            kept: []
            repriced: 45000
            deduction: 3000
            delivery: 2000
            bought:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            repricing:
              savingLost: 40000
              promoCodeLost: 5000
              deliveryAdded: 0
              savings:
                - name:
                    en: Any twelve
                  amount: 60000
              promoCodeDiscount: 9000
            awaited:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            notReceived:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
    RefundFailed:
      name: RefundFailed
      description: The payment provider cannot make a refund. Staff have to settle it.
      headers:
        type: object
        properties:
          ce_type:
            const: RefundFailed
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: RefundFailed
        type: object
        required:
          - orderId
          - version
          - customerId
          - amount
          - reason
          - wasConfirmed
          - failedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          amount:
            type: integer
            format: int64
            description: The refund amount in minor units.
          reason:
            type: string
            description: The reason given by the payment provider.
          wasConfirmed:
            type: boolean
            description: Whether `OrderRefunded` was sent for it before.
          failedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 9
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            amount: 939000
            reason: expired_or_canceled_card
            wasConfirmed: true
            failedAt: "2026-01-02T03:04:05.006007Z"
    PaymentDisputed:
      name: PaymentDisputed
      description: The customer's bank disputes the payment. The order is not shipped meanwhile.
      headers:
        type: object
        properties:
          ce_type:
            const: PaymentDisputed
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PaymentDisputed
        type: object
        required:
          - orderId
          - version
          - amount
          - reason
          - disputedAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          amount:
            type: integer
            format: int64
            description: The disputed amount in minor units.
          reason:
            type: string
            description: The reason given by the payment provider.
          respondBy:
            type: string
            format: date-time
            description: The deadline for evidence; absent if the provider names none.
          disputedAt:
            type: string
            format: date-time
          refundable:
            type: boolean
            description: "True for an inquiry, which a refund can still close."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 9
            amount: 939000
            reason: fraudulent
            respondBy: "2026-01-02T03:04:05.006007Z"
            disputedAt: "2026-01-02T03:04:05.006007Z"
            refundable: true
        - name: bare
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 9
            amount: 939000
            reason: fraudulent
            disputedAt: "2026-01-02T03:04:05.006007Z"
    PaymentChargedBack:
      name: PaymentChargedBack
      description: The customer's bank decided a dispute in the customer's favour and charged the payment back.
      headers:
        type: object
        properties:
          ce_type:
            const: PaymentChargedBack
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PaymentChargedBack
        type: object
        required:
          - orderId
          - version
          - amount
          - inFull
          - chargedBackAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          amount:
            type: integer
            format: int64
            description: The chargeback amount in minor units.
          inFull:
            type: boolean
            description: Whether nothing of the payment remains.
          chargedBackAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 10
            amount: 939000
            inFull: true
            chargedBackAt: "2026-01-02T03:04:05.006007Z"
    SaleCancelled:
      name: SaleCancelled
      description: The merchant cancelled a sale in which the customer took part or waited.
      headers:
        type: object
        properties:
          ce_type:
            const: SaleCancelled
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: SaleCancelled
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - message
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
            description: "The 1-based number of the cancelled wine, or 0 if the whole offer was cancelled."
          saleName:
            type: string
          message:
            type: string
            description: The merchant's message.
          at:
            type: string
            format: date-time
          wine:
            $ref: "#/components/schemas/LocalizedText"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 0
            saleName: "12월 선착순"
            message: Corked.
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 0
            saleName: "12월 선착순"
            message: Corked.
            at: "2026-01-02T03:04:05.006007Z"
            wine:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
    WaitlistClosed:
      name: WaitlistClosed
      description: "The customer gets no units: the sale closed, or fewer are left than the customer wanted."
      headers:
        type: object
        properties:
          ce_type:
            const: WaitlistClosed
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: WaitlistClosed
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
          saleName:
            type: string
          at:
            type: string
            format: date-time
          wine:
            $ref: "#/components/schemas/LocalizedText"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 선착순"
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 선착순"
            at: "2026-01-02T03:04:05.006007Z"
            wine:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
    AllocationOffered:
      name: AllocationOffered
      description: The customer was offered units of an allocation until a deadline. Resent if the quantity changes.
      headers:
        type: object
        properties:
          ce_type:
            const: AllocationOffered
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllocationOffered
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - shares
          - until
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
          saleName:
            type: string
          shares:
            type: array
            items:
              $ref: "#/components/schemas/OfferedShare"
            description: One share per wine offered to the customer.
          minimumBottles:
            type: integer
            format: int32
            description: The minimum order size in bottles; absent if there is none.
          until:
            type: string
            format: date-time
          at:
            type: string
            format: date-time
          message:
            type: string
            description: "The merchant's message about the offer, if any."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: cases
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            shares:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 3
                price: 29000
                packSize: 6
                unitMl: 4500
            minimumBottles: 12
            until: "2026-01-02T03:04:05.006007Z"
            at: "2026-01-02T03:04:05.006007Z"
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            shares:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 3
                price: 29000
            until: "2026-01-02T03:04:05.006007Z"
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            shares:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                wine:
                  en: Château Margaux 2015
                  ko: 샤또 마고 2015
                quantity: 3
                price: 29000
            until: "2026-01-02T03:04:05.006007Z"
            at: "2026-01-02T03:04:05.006007Z"
        - name: described
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            shares:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                wine:
                  en: Château Margaux 2015
                  ko: 샤또 마고 2015
                quantity: 3
                price: 29000
            until: "2026-01-02T03:04:05.006007Z"
            at: "2026-01-02T03:04:05.006007Z"
            message: A great year.
    AllocationEnding:
      name: AllocationEnding
      description: "The allocation offer expires soon, and the customer has not decided."
      headers:
        type: object
        properties:
          ce_type:
            const: AllocationEnding
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllocationEnding
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - shares
          - until
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
          saleName:
            type: string
          shares:
            type: array
            items:
              $ref: "#/components/schemas/OfferedShare"
          minimumBottles:
            type: integer
            format: int32
            description: The minimum order size in bottles; absent if there is none.
          until:
            type: string
            format: date-time
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: cases
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            shares:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 3
                price: 29000
                packSize: 6
                unitMl: 4500
            minimumBottles: 12
            until: "2026-01-02T03:04:05.006007Z"
            at: "2026-01-02T03:04:05.006007Z"
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            shares:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 3
                price: 29000
            until: "2026-01-02T03:04:05.006007Z"
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            shares:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                wine:
                  en: Château Margaux 2015
                  ko: 샤또 마고 2015
                quantity: 3
                price: 29000
            until: "2026-01-02T03:04:05.006007Z"
            at: "2026-01-02T03:04:05.006007Z"
    AllocationWithdrawn:
      name: AllocationWithdrawn
      description: The merchant has taken the customer off the list of an allocation.
      headers:
        type: object
        properties:
          ce_type:
            const: AllocationWithdrawn
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllocationWithdrawn
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
          saleName:
            type: string
          at:
            type: string
            format: date-time
          wine:
            $ref: "#/components/schemas/LocalizedText"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            at: "2026-01-02T03:04:05.006007Z"
            wine:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
    BallotEntered:
      name: BallotEntered
      description: "The customer has entered a ballot, or has changed the entry."
      headers:
        type: object
        properties:
          ce_type:
            const: BallotEntered
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: BallotEntered
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - items
          - listClosesAt
          - drawAt
          - receipt
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
            description: "The value of `at` in microseconds since the Unix epoch, so that each change has a number of its own."
          saleName:
            type: string
          items:
            type: array
            items:
              $ref: "#/components/schemas/EnteredItem"
            description: The wines that the entry requests.
          listClosesAt:
            type: string
            format: date-time
          drawAt:
            type: string
            format: date-time
          receipt:
            type: string
            description: A compact JWS with which the customer can prove the entry.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 7
            saleName: "12월 배정"
            items:
              - wine:
                  en: Château Margaux 2015
                  ko: 샤또 마고 2015
                quantity: 1
                packSize: 6
              - quantity: 2
            listClosesAt: "2026-01-02T03:04:05.006007Z"
            drawAt: "2026-01-02T03:30:00Z"
            receipt: a.b.c
            at: "2026-01-02T03:04:05.006007Z"
    BallotEntryWithdrawn:
      name: BallotEntryWithdrawn
      description: The customer has withdrawn the entry to a ballot.
      headers:
        type: object
        properties:
          ce_type:
            const: BallotEntryWithdrawn
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: BallotEntryWithdrawn
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
            description: The value of `at` in microseconds since the Unix epoch.
          saleName:
            type: string
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 8
            saleName: "12월 배정"
            at: "2026-01-02T03:04:05.006007Z"
    BallotListed:
      name: BallotListed
      description: "The list of a ballot has closed, and has a line for the customer's entry."
      headers:
        type: object
        properties:
          ce_type:
            const: BallotListed
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: BallotListed
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - listHash
          - drawAt
          - receipt
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
            description: "The notice number; always 0, because each customer is notified once."
          saleName:
            type: string
          listHash:
            type: string
            description: "The SHA-256 hash of the list's last line, in hexadecimal."
          drawAt:
            type: string
            format: date-time
          receipt:
            type: string
            description: A compact JWS of that hash.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 0
            saleName: "12월 배정"
            listHash: c4
            drawAt: "2026-01-02T03:30:00Z"
            receipt: a.b.c
            at: "2026-01-02T03:04:05.006007Z"
    BallotLost:
      name: BallotLost
      description: The customer did not win in the ballot draw.
      headers:
        type: object
        properties:
          ce_type:
            const: BallotLost
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: BallotLost
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - until
          - excluded
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
            description: "The notice number; always 0, because each customer is notified once."
          saleName:
            type: string
          until:
            type: string
            format: date-time
            description: The time until which unpaid bottles pass to the next lots.
          excluded:
            type: boolean
            description: "Whether staff have excluded the entry, so that it can win nothing later."
          at:
            type: string
            format: date-time
          wine:
            $ref: "#/components/schemas/LocalizedText"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 0
            saleName: "12월 배정"
            until: "2026-01-02T03:30:00Z"
            excluded: false
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 0
            saleName: "12월 배정"
            until: "2026-01-02T03:30:00Z"
            excluded: false
            at: "2026-01-02T03:04:05.006007Z"
            wine:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
    BallotWinReduced:
      name: BallotWinReduced
      description: "The customer's lot has won in the published result of a ballot, but bottles broke or were sold at the POS after the list had closed, and the last places lose them."
      headers:
        type: object
        properties:
          ce_type:
            const: BallotWinReduced
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: BallotWinReduced
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - getsSome
          - until
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
            description: "The number of the wine, from 1."
          saleName:
            type: string
          getsSome:
            type: boolean
            description: Whether the customer has an order for a part of the win.
          until:
            type: string
            format: date-time
            description: The time until which a lot without an order can receive released bottles.
          at:
            type: string
            format: date-time
          wine:
            $ref: "#/components/schemas/LocalizedText"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 1
            saleName: "12월 배정"
            getsSome: false
            until: "2026-01-02T03:30:00Z"
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 1
            saleName: "12월 배정"
            getsSome: true
            until: "2026-01-02T03:30:00Z"
            at: "2026-01-02T03:04:05.006007Z"
            wine:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
    BallotEntryExcluded:
      name: BallotEntryExcluded
      description: "Staff have excluded the customer's entry from a ballot, or have given another reason for that."
      headers:
        type: object
        properties:
          ce_type:
            const: BallotEntryExcluded
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: BallotEntryExcluded
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - reason
          - until
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
            description: The value of `at` in microseconds since the Unix epoch.
          saleName:
            type: string
          reason:
            type: string
            description: The reason given by staff.
          until:
            type: string
            format: date-time
            description: The deadline for reversing the exclusion.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 1767323045006007
            saleName: "12월 배정"
            reason: Same card
            until: "2026-01-02T03:30:00Z"
            at: "2026-01-02T03:04:05.006007Z"
    BallotEntryReadmitted:
      name: BallotEntryReadmitted
      description: Staff reversed the exclusion of the customer's entry.
      headers:
        type: object
        properties:
          ce_type:
            const: BallotEntryReadmitted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: BallotEntryReadmitted
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
            description: The value of `at` in microseconds since the Unix epoch.
          saleName:
            type: string
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 1767323045006007
            saleName: "12월 배정"
            at: "2026-01-02T03:04:05.006007Z"
    AllocationRequestNotGranted:
      name: AllocationRequestNotGranted
      description: An allocation has ended without a unit for the customer's request.
      headers:
        type: object
        properties:
          ce_type:
            const: AllocationRequestNotGranted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllocationRequestNotGranted
        type: object
        required:
          - saleId
          - customerId
          - ticket
          - saleName
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          ticket:
            type: integer
            format: int64
          saleName:
            type: string
          at:
            type: string
            format: date-time
          wine:
            $ref: "#/components/schemas/LocalizedText"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            ticket: 61
            saleName: "12월 배정"
            at: "2026-01-02T03:04:05.006007Z"
            wine:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
    WaitlistJoined:
      name: WaitlistJoined
      description: "Customers joined the waitlist of a release. Thousands do so in the first second, so one message lists all whose positions were committed together."
      headers:
        type: object
        properties:
          ce_type:
            const: WaitlistJoined
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: WaitlistJoined
        type: object
        required:
          - saleId
          - saleName
          - positions
          - at
        properties:
          saleId:
            $ref: "#/components/schemas/SaleId"
          saleName:
            type: string
          positions:
            type: array
            items:
              $ref: "#/components/schemas/Position"
            description: The customers' positions; never empty.
          at:
            type: string
            format: date-time
          wine:
            title: LocalizedText
            allOf:
              - $ref: "#/components/schemas/LocalizedText"
            description: The title of the wine; absent if it is not known.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            saleName: "12월 선착순"
            positions:
              - customerId: "0199a0b0-0000-7000-8000-000000000002"
                ticket: 61
                position: 9
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            saleName: "12월 선착순"
            positions:
              - customerId: "0199a0b0-0000-7000-8000-000000000002"
                ticket: 61
                position: 9
            at: "2026-01-02T03:04:05.006007Z"
            wine:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
    WithdrawalStatementReceived:
      name: WithdrawalStatementReceived
      description: The public withdrawal form was submitted. Its texts may come from a stranger.
      headers:
        type: object
        properties:
          ce_type:
            const: WithdrawalStatementReceived
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: WithdrawalStatementReceived
        type: object
        required:
          - statementId
          - name
          - orderNumber
          - email
          - locale
          - receivedAt
          - acknowledge
          - returnsStarted
          - needsReview
        properties:
          statementId:
            type: string
            format: uuid
          name:
            type: string
            description: "The name, as entered."
          orderNumber:
            type: string
            description: "The order number or a description of the order, as entered."
          email:
            type: string
            description: "The email address, as entered."
          locale:
            type: string
            description: The sender's language.
          receivedAt:
            type: string
            format: date-time
          orderId:
            title: OrderId
            allOf:
              - $ref: "#/components/schemas/OrderId"
            description: The order with this number and address; absent if there is none.
          customerId:
            title: CustomerId
            allOf:
              - $ref: "#/components/schemas/CustomerId"
            description: The customer of that order; absent if there is none.
          acknowledge:
            type: boolean
            description: False if the daily limit of receipts is reached.
          returnsStarted:
            type: boolean
            description: Whether the statement has started returns.
          needsReview:
            type: boolean
            description: Whether the statement awaits a decision by staff.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The statementId.
      examples:
        - name: full
          payload:
            statementId: "0199a0b0-0000-7000-8000-000000000031"
            name: Ada Lovelace
            orderNumber: "0000 0001"
            email: ada@example.com
            locale: en
            receivedAt: "2026-01-02T03:04:05.006007Z"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            acknowledge: true
            returnsStarted: true
            needsReview: false
        - name: unmatched
          payload:
            statementId: "0199a0b0-0000-7000-8000-000000000031"
            name: Ada Lovelace
            orderNumber: "0000 0001"
            email: ada@example.com
            locale: en
            receivedAt: "2026-01-02T03:04:05.006007Z"
            acknowledge: true
            returnsStarted: false
            needsReview: true
    InvoiceIssued:
      name: InvoiceIssued
      description: "An invoice or a credit note was issued, and order-service has stored its PDF."
      headers:
        type: object
        properties:
          ce_type:
            const: InvoiceIssued
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: InvoiceIssued
        type: object
        required:
          - invoiceId
          - number
          - kind
          - orderId
          - customerId
          - total
          - issuedAt
        properties:
          invoiceId:
            type: string
            format: uuid
          number:
            type: string
            description: "The invoice or credit note number, as printed."
          kind:
            $ref: "#/components/schemas/InvoiceKind"
          orderId:
            $ref: "#/components/schemas/OrderId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          total:
            type: integer
            format: int64
            description: "The total including VAT, in minor units; positive for credit notes too."
          corrects:
            type: string
            description: The number of the invoice that it corrects or replaces; otherwise absent.
          issuedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: bare
          payload:
            invoiceId: "0199a0b0-0000-7000-8000-000000000070"
            number: "2026-00041"
            kind: INVOICE
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            total: 989000
            issuedAt: "2026-01-02T03:04:05.006007Z"
        - name: full
          payload:
            invoiceId: "0199a0b0-0000-7000-8000-000000000071"
            number: "2026-00042"
            kind: CREDIT_NOTE
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            total: 89000
            corrects: "2026-00041"
            issuedAt: "2026-01-02T03:30:00Z"
    SettingsChanged:
      name: SettingsChanged
      description: "The merchant's settings after a change, sent by order-service. Each message is a snapshot of all saved sections, so a consumer needs only the one with the highest version."
      headers:
        type: object
        properties:
          ce_type:
            const: SettingsChanged
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: SettingsChanged
        type: object
        required:
          - shop
          - version
          - document
        properties:
          shop:
            type: string
            description: "The partition key, which is the same in all messages."
          version:
            type: integer
            format: int64
          document:
            type: string
            description: "The JSON of `SavedSettings` in `libs/settings`. It is a string, so that a consumer also stores the fields that only newer versions know."
          newBankAccount:
            title: NewBankAccount
            allOf:
              - $ref: "#/components/schemas/NewBankAccount"
            description: The new bank account; present only in the first message about the change that has saved or confirmed it.
          bankAccountSuspendedAt:
            type: string
            format: date-time
            description: When a data loss suspended the bank account; present only in the first message about that.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The shop.
      examples:
        - name: full
          payload:
            shop: shop
            version: 7
            document: "{\"version\":7,\"vat\":{\"percent\":10}}"
        - name: bankAccount
          payload:
            shop: shop
            version: 8
            document: "{\"version\":8}"
            newBankAccount:
              bank: Bank
              number: "123"
              holder: Cave
              savedBy: Kim
              at: "2026-01-02T03:04:05.006007Z"
        - name: suspendedAccount
          payload:
            shop: shop
            version: 9
            document: "{\"version\":9}"
            bankAccountSuspendedAt: "2026-01-02T03:04:05.006007Z"
    OrderCompleted:
      name: OrderCompleted
      description: "Stock is reserved and the coupon redeemed: the customer can pay."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderCompleted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderCompleted
        type: object
        required:
          - orderId
          - version
          - customerId
          - lines
          - subtotal
          - discount
          - total
          - reservedAfterWait
          - paymentDueAt
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          lines:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
          promoCode:
            title: PromoCode
            allOf:
              - $ref: "#/components/schemas/PromoCode"
            description: The code in the order; without a discount if the coupon was no longer valid when the order left the backorder queue.
          subtotal:
            type: integer
            format: int64
            description: The subtotal in minor units.
          discount:
            type: integer
            format: int64
            description: The discount in minor units.
          total:
            type: integer
            format: int64
            description: "The amount to pay in minor units: subtotal - discount + delivery cost."
          reservedAfterWait:
            type: boolean
          paymentDueAt:
            type: string
            format: date-time
            description: The payment deadline.
          promoCodeMinimum:
            type: integer
            format: int64
            description: "The subtotal that the redeemed coupon requires, in minor units; absent if there is none."
          saleId:
            title: SaleId
            allOf:
              - $ref: "#/components/schemas/SaleId"
            description: The sale that the order comes from; absent for the catalogue.
          won:
            type: boolean
            description: "True if the order was won in a ballot, and otherwise absent."
          priceTerms:
            title: PriceTerms
            allOf:
              - $ref: "#/components/schemas/PriceTerms"
            description: The terms whose savings are part of the discount; absent if there are none.
          promoCodeEligibleProductIds:
            type: array
            items:
              $ref: "#/components/schemas/ProductId"
            description: The wines that the promo code discounts; absent for all.
          unattended:
            type: boolean
            description: "True if the customer learns of the order by email, so that the payment window starts when that is sent; otherwise absent."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 3
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            promoCode: K7QW-3MXP-9TRE
            subtotal: 989000
            discount: 50000
            total: 939000
            reservedAfterWait: false
            paymentDueAt: "2026-01-02T03:30:00Z"
            unattended: true
        - name: bare
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 3
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            subtotal: 989000
            discount: 0
            total: 989000
            reservedAfterWait: true
            paymentDueAt: "2026-01-02T03:30:00Z"
        - name: discounted
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 3
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Margaux
                unitPrice: 400000
                quantity: 2
            promoCode: K7QW-3MXP-9TRE
            subtotal: 800000
            discount: 150000
            total: 650000
            reservedAfterWait: false
            paymentDueAt: "2026-01-02T03:04:05.006007Z"
            priceTerms:
              wines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  type: RED
                  reduced: false
              rules:
                - name:
                    en: Any twelve
                  percent: 10
                  minimumBottles: 12
                  wines:
                    types:
                      - RED
                    productIds:
                      - "0199a0b0-0000-7000-8000-000000000003"
              cases:
                - id: "00000000-0000-0000-0000-00000000000c"
                  name:
                    en: Pair
                  price: 700000
                  quantity: 1
                  parts:
                    - productId: "0199a0b0-0000-7000-8000-000000000003"
                      quantity: 2
              promoCode:
                percent: 10
                wines:
                  types: []
                  productIds: []
                fullPriceOnly: false
            promoCodeEligibleProductIds:
              - "0199a0b0-0000-7000-8000-000000000003"
        - name: minimum
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 3
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            promoCode: K7QW-3MXP-9TRE
            subtotal: 989000
            discount: 50000
            total: 939000
            reservedAfterWait: false
            paymentDueAt: "2026-01-02T03:30:00Z"
            promoCodeMinimum: 300000
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            won: true
    OrderBackordered:
      name: OrderBackordered
      description: The order is backordered. Resent when its position changes.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderBackordered
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderBackordered
        type: object
        required:
          - orderId
          - version
          - customerId
          - productId
          - title
          - position
          - waitUntil
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          productId:
            $ref: "#/components/schemas/ProductId"
          title:
            $ref: "#/components/schemas/LocalizedText"
          position:
            type: integer
            format: int32
            description: The 1-based position in the backorder queue.
          waitUntil:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 2
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            title:
              en: 샤또 마고 2015
            position: 7
            waitUntil: "2026-01-02T03:30:00Z"
        - name: titled
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 2
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            title:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
            position: 7
            waitUntil: "2026-01-02T03:30:00Z"
    OrderStockCommitted:
      name: OrderStockCommitted
      description: "The units of the order left the stock: the payment can be captured."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderStockCommitted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderStockCommitted
        type: object
        required:
          - orderId
          - version
          - customerId
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
    OrderStockAdjusted:
      name: OrderStockAdjusted
      description: The stock of an adjusted order is settled.
      headers:
        type: object
        properties:
          ce_type:
            const: OrderStockAdjusted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderStockAdjusted
        type: object
        required:
          - orderId
          - version
          - customerId
          - orderVersion
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
            description: "The saga version, which this outcome does not change."
          customerId:
            $ref: "#/components/schemas/CustomerId"
          orderVersion:
            type: integer
            format: int64
            description: The order version after the adjustment.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 5
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            orderVersion: 6
    OrderCanceled:
      name: OrderCanceled
      description: "The order is cancelled, and its stock and coupon are released."
      headers:
        type: object
        properties:
          ce_type:
            const: OrderCanceled
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: OrderCanceled
        type: object
        required:
          - orderId
          - version
          - customerId
          - reason
          - shortages
          - at
        properties:
          orderId:
            $ref: "#/components/schemas/OrderId"
          version:
            type: integer
            format: int64
          customerId:
            $ref: "#/components/schemas/CustomerId"
          reason:
            $ref: "#/components/schemas/CancelReason"
          shortages:
            type: array
            items:
              $ref: "#/components/schemas/Shortage"
            description: "The lines without enough stock, for STOCK_OUT and PRODUCT_NOT_FOUND."
          promoCodeProblem:
            title: PromoCodeProblem
            allOf:
              - $ref: "#/components/schemas/PromoCodeProblem"
            description: "The rejection reason, for PROMO_CODE_REJECTED."
          note:
            type: string
            description: The customer's or operator's comment.
          at:
            type: string
            format: date-time
          message:
            type: string
            description: The operator's message to the customer.
          replacement:
            type: boolean
            description: True if this was a replacement order; otherwise absent.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: replacement
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 7
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            reason: OPERATOR
            shortages: []
            at: "2026-01-02T03:04:05.006007Z"
            replacement: true
        - name: full
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 4
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            reason: PROMO_CODE_REJECTED
            shortages:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                requested: 2
                available: 1
            promoCodeProblem: BELOW_MINIMUM
            note: was told on the telephone
            at: "2026-01-02T03:04:05.006007Z"
            message: We are sorry.
        - name: bare
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 4
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            reason: PAYMENT_TIMEOUT
            shortages: []
            at: "2026-01-02T03:04:05.006007Z"
        - name: product-not-found
          payload:
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            version: 4
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            reason: PRODUCT_NOT_FOUND
            shortages:
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                requested: 1
                available: 0
            at: "2026-01-02T03:04:05.006007Z"
    StockEarmarked:
      name: StockEarmarked
      description: Units are earmarked for the planned sale. Resent with the same command ID when the quantity grows.
      headers:
        type: object
        properties:
          ce_type:
            const: StockEarmarked
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockEarmarked
        type: object
        required:
          - commandId
          - saleId
          - quantity
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          quantity:
            type: integer
            format: int32
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/earmark/1"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            quantity: 120
    StockAllotted:
      name: StockAllotted
      description: "The units are reserved for the sale. Also sent without a command, when the point of sale returns units."
      headers:
        type: object
        properties:
          ce_type:
            const: StockAllotted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockAllotted
        type: object
        required:
          - commandId
          - saleId
          - quantity
          - price
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          quantity:
            type: integer
            format: int32
            description: "The allotted units, including those that `ReduceAllotment` has removed."
          price:
            type: integer
            format: int64
            description: The unit price in minor units.
          wine:
            title: LocalizedText
            allOf:
              - $ref: "#/components/schemas/LocalizedText"
            description: The wine's title; absent only if the reply is resent after the sale has ended and its wine was deleted.
          unitMl:
            type: integer
            format: int32
            description: The millilitres in one unit; absent if the title is absent.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            quantity: 500
            price: 390000
        - name: titled
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            quantity: 500
            price: 390000
            wine:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
            unitMl: 750
    AllotmentReduced:
      name: AllotmentReduced
      description: The allotment was reduced.
      headers:
        type: object
        properties:
          ce_type:
            const: AllotmentReduced
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllotmentReduced
        type: object
        required:
          - commandId
          - saleId
          - quantity
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          quantity:
            type: integer
            format: int32
            description: All units that it has returned or written off so far.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            quantity: 14
    EarmarkSoldAtPos:
      name: EarmarkSoldAtPos
      description: Units that were set aside for the planned sale have been sold at the POS. This has the ID of the sale's `EarmarkStock`.
      headers:
        type: object
        properties:
          ce_type:
            const: EarmarkSoldAtPos
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: EarmarkSoldAtPos
        type: object
        required:
          - commandId
          - saleId
          - requested
          - quantity
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          requested:
            type: integer
            format: int32
            description: The quantity that the plan is to have from now on.
          quantity:
            type: integer
            format: int32
            description: The units that are still set aside.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            requested: 23
            quantity: 23
    AllotmentSoldAtPos:
      name: AllotmentSoldAtPos
      description: Units of the allotment have been sold at the POS.
      headers:
        type: object
        properties:
          ce_type:
            const: AllotmentSoldAtPos
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllotmentSoldAtPos
        type: object
        required:
          - commandId
          - saleId
          - quantity
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          quantity:
            type: integer
            format: int32
            description: All units that it has lost in this way so far.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            quantity: 2
    AllotmentRejected:
      name: AllotmentRejected
      description: There are fewer units in stock than the sale requested.
      headers:
        type: object
        properties:
          ce_type:
            const: AllotmentRejected
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllotmentRejected
        type: object
        required:
          - commandId
          - saleId
          - requested
          - available
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          requested:
            type: integer
            format: int32
          available:
            type: integer
            format: int32
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            requested: 500
            available: 120
    AllotmentReturned:
      name: AllotmentReturned
      description: The units that the sale did not sell are back in stock.
      headers:
        type: object
        properties:
          ce_type:
            const: AllotmentReturned
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllotmentReturned
        type: object
        required:
          - commandId
          - saleId
          - quantity
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          quantity:
            type: integer
            format: int32
          targetReleaseUnits:
            type: integer
            format: int32
            description: "The target release's new total, counted as in `StockAllotted`, if the command named one."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            quantity: 38
        - name: target-release
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            quantity: 38
            targetReleaseUnits: 138
    ShortageChanged:
      name: ShortageChanged
      description: "These paid orders lack units of the product, because they were sold at the POS."
      headers:
        type: object
        properties:
          ce_type:
            const: ShortageChanged
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ShortageChanged
        type: object
        required:
          - commandId
          - productId
          - version
          - orders
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          productId:
            $ref: "#/components/schemas/ProductId"
          version:
            type: integer
            format: int64
            description: The version of the product's shortage; a newer message replaces the earlier ones.
          orders:
            type: array
            items:
              $ref: "#/components/schemas/OrderId"
            description: The affected orders; empty once no units are missing.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The productId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000003/shortage/2"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 2
            orders:
              - "0199a0b0-0000-7000-8000-000000000001"
    CustomerNotified:
      name: CustomerNotified
      description: "The payment request of an unattended order was sent, or never will be. The payment window starts then."
      headers:
        type: object
        properties:
          ce_type:
            const: CustomerNotified
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CustomerNotified
        type: object
        required:
          - commandId
          - orderId
          - at
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/notified"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            at: "2026-01-02T03:04:05.006007Z"
    ReserveStock:
      name: ReserveStock
      description: "Reserve all lines of the order, or none. The hold lasts until the saga commits or releases it."
      headers:
        type: object
        properties:
          ce_type:
            const: ReserveStock
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReserveStock
        type: object
        required:
          - commandId
          - orderId
          - customerId
          - lines
          - whenOutOfStock
          - waitUntil
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          lines:
            type: array
            items:
              $ref: "#/components/schemas/OrderLine"
          whenOutOfStock:
            $ref: "#/components/schemas/WhenOutOfStock"
          saleId:
            $ref: "#/components/schemas/SaleId"
          waitUntil:
            type: string
            format: date-time
            description: When the order leaves the backorder queue without stock.
          priceRequest:
            title: PriceRequest
            allOf:
              - $ref: "#/components/schemas/PriceRequest"
            description: What the reply's price terms depend on; absent if it needs none.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
            whenOutOfStock: BACKORDER
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            waitUntil: "2026-01-02T03:30:00Z"
        - name: bare
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
            whenOutOfStock: CANCEL
            waitUntil: "2026-01-02T03:30:00Z"
        - name: discounted
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
            whenOutOfStock: CANCEL
            waitUntil: "2026-01-02T03:04:05.006007Z"
            priceRequest:
              groups:
                - "00000000-0000-0000-0000-00000000000c"
              cases:
                - caseId: "00000000-0000-0000-0000-00000000000c"
                  quantity: 1
              hasPromoCode: true
    CommitStock:
      name: CommitStock
      description: "The order's payment is authorised: remove its units from the stock."
      headers:
        type: object
        properties:
          ce_type:
            const: CommitStock
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CommitStock
        type: object
        required:
          - commandId
          - orderId
          - lines
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          lines:
            type: array
            items:
              $ref: "#/components/schemas/OrderLine"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/commit-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
    AdjustHold:
      name: AdjustHold
      description: "The order was adjusted: release the removed units. Has no effect on an order that has ended."
      headers:
        type: object
        properties:
          ce_type:
            const: AdjustHold
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AdjustHold
        type: object
        required:
          - commandId
          - orderId
          - orderVersion
          - remaining
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          orderVersion:
            type: integer
            format: int64
            description: The order version after the adjustment.
          remaining:
            type: array
            items:
              $ref: "#/components/schemas/AdjustedLine"
            description: The remaining quantity of each wine.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/adjust-hold/6"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            orderVersion: 6
            remaining:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
                writtenOff: 0
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 0
                writtenOff: 1
    ReleaseStock:
      name: ReleaseStock
      description: "Compensating command. The order was cancelled before its payment: release its units. Also valid if `ReserveStock` has not arrived."
      headers:
        type: object
        properties:
          ce_type:
            const: ReleaseStock
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReleaseStock
        type: object
        required:
          - commandId
          - orderId
          - lines
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          lines:
            type: array
            items:
              $ref: "#/components/schemas/OrderLine"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/compensate"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
        - name: item
          payload:
            commandId: release
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
                itemId: "01950000-0000-7000-8000-0000000000e2"
    ReturnStock:
      name: ReturnStock
      description: "Compensating command. The order was cancelled after its payment: return its units to the stock. Also valid if `CommitStock` has not arrived."
      headers:
        type: object
        properties:
          ce_type:
            const: ReturnStock
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReturnStock
        type: object
        required:
          - commandId
          - orderId
          - lines
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          lines:
            type: array
            items:
              $ref: "#/components/schemas/OrderLine"
          writtenOff:
            type: array
            items:
              $ref: "#/components/schemas/OrderLine"
            description: The units that are not restocked; absent if there are none.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/commit-stock/compensate"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
            writtenOff:
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
        - name: bare
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/commit-stock/compensate"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                quantity: 1
    EarmarkStock:
      name: EarmarkStock
      description: "Earmark units for a planned sale: those in stock now, and the rest as they arrive. Has no effect once the sale has its allotment."
      headers:
        type: object
        properties:
          ce_type:
            const: EarmarkStock
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: EarmarkStock
        type: object
        required:
          - commandId
          - saleId
          - version
          - productId
          - quantity
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          version:
            type: integer
            format: int32
            description: "The plan version; a newer one replaces the plan, and an older one is ignored."
          productId:
            $ref: "#/components/schemas/ProductId"
          quantity:
            type: integer
            format: int32
          offerId:
            title: SaleId
            allOf:
              - $ref: "#/components/schemas/SaleId"
            description: The offer that the sale is an item of; absent if that is `saleId`.
          swap:
            title: EarmarkSwap
            allOf:
              - $ref: "#/components/schemas/EarmarkSwap"
            description: Absent unless the sale has just exchanged its wine with another item.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: item
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/earmark/1"
            saleId: "01950000-0000-7000-8000-0000000000e2"
            version: 1
            productId: "0199a0b0-0000-7000-8000-000000000003"
            quantity: 500
            offerId: "0199a0b0-0000-7000-8000-000000000005"
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/earmark/1"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            version: 1
            productId: "0199a0b0-0000-7000-8000-000000000003"
            quantity: 500
        - name: swap
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/earmark/1"
            saleId: "01950000-0000-7000-8000-0000000000e2"
            version: 1
            productId: "0199a0b0-0000-7000-8000-000000000003"
            quantity: 500
            offerId: "0199a0b0-0000-7000-8000-000000000005"
            swap:
              firstItemId: "0199a0b0-0000-7000-8000-000000000005"
              version: 2
              productId: "0199a0b0-0000-7000-8000-000000000003"
              otherItemId: "01950000-0000-7000-8000-0000000000e2"
    AllotStock:
      name: AllotStock
      description: "Reserve all units of a sale, or none, beginning with those earmarked for it. If it has an allotment with fewer units, that one grows."
      headers:
        type: object
        properties:
          ce_type:
            const: AllotStock
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AllotStock
        type: object
        required:
          - commandId
          - saleId
          - productId
          - quantity
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          productId:
            $ref: "#/components/schemas/ProductId"
          quantity:
            type: integer
            format: int32
            description: "The allotted units, including those that `ReduceAllotment` has removed, so the value never decreases."
          price:
            type: integer
            format: int64
            description: The unit price in minor units; the list price if absent.
          offerId:
            title: SaleId
            allOf:
              - $ref: "#/components/schemas/SaleId"
            description: The offer that the sale is an item of; absent if that is `saleId`.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: item
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "01950000-0000-7000-8000-0000000000e2"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            quantity: 500
            price: 390000
            offerId: "0199a0b0-0000-7000-8000-000000000005"
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            quantity: 500
            price: 390000
        - name: bare
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            quantity: 500
    ReduceAllotment:
      name: ReduceAllotment
      description: "Reduce the allotment of an open sale. The numbers are running totals, so the command is idempotent and safe to deliver late. Units that orders have drawn are never taken."
      headers:
        type: object
        properties:
          ce_type:
            const: ReduceAllotment
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReduceAllotment
        type: object
        required:
          - commandId
          - saleId
          - returned
          - writtenOff
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          returned:
            type: integer
            format: int32
            description: The units to return to the stock.
          writtenOff:
            type: integer
            format: int32
            description: "The units that leave the stock, without being for sale in between."
          reason:
            type: string
            description: The reason for the latest write-off.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            returned: 12
            writtenOff: 2
            reason: Dropped
        - name: bare
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            returned: 12
            writtenOff: 0
    PromiseAllotment:
      name: PromiseAllotment
      description: "Record how many units of the allotment are promised to customers, so that a point of sale (POS) transaction takes other units first. The reply is `AllotmentReduced`, with its earlier total."
      headers:
        type: object
        properties:
          ce_type:
            const: PromiseAllotment
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PromiseAllotment
        type: object
        required:
          - commandId
          - saleId
          - quantity
          - at
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          quantity:
            type: integer
            format: int32
            description: "The promised units, including those that orders have drawn."
          at:
            type: string
            format: date-time
            description: When the sale counted them; a command with an earlier time than the last one has no effect.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            quantity: 18
            at: "2026-01-02T03:04:05.006007Z"
    ReturnAllotment:
      name: ReturnAllotment
      description: "The sale is over: return its unsold units to the stock."
      headers:
        type: object
        properties:
          ce_type:
            const: ReturnAllotment
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReturnAllotment
        type: object
        required:
          - commandId
          - saleId
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          saleId:
            $ref: "#/components/schemas/SaleId"
          targetReleaseId:
            title: SaleId
            allOf:
              - $ref: "#/components/schemas/SaleId"
            description: "The target release, which gets them instead if it is planned or open with this product."
          writtenOff:
            type: integer
            format: int32
            description: "The written-off units, as in `ReduceAllotment`, which this command may overtake; absent if there are none."
          swap:
            title: EarmarkSwap
            allOf:
              - $ref: "#/components/schemas/EarmarkSwap"
            description: Absent unless the sale has just handed its wine to the offer's first item.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The saleId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
        - name: target-release
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            targetReleaseId: "0199a0b0-0000-7000-8000-000000000015"
        - name: written-off
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            writtenOff: 2
        - name: swap
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000005/allotment"
            saleId: "01950000-0000-7000-8000-0000000000e2"
            swap:
              firstItemId: "0199a0b0-0000-7000-8000-000000000005"
              version: 2
              productId: "0199a0b0-0000-7000-8000-000000000003"
              otherItemId: "01950000-0000-7000-8000-0000000000e2"
    PackSizeChanged:
      name: PackSizeChanged
      description: The product's pack size (bottles per unit) changed. A product for which this was never sent is sold in single bottles.
      headers:
        type: object
        properties:
          ce_type:
            const: PackSizeChanged
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PackSizeChanged
        type: object
        required:
          - productId
          - version
          - packSize
        properties:
          productId:
            $ref: "#/components/schemas/ProductId"
          version:
            type: integer
            format: int64
            description: "The pack size version, independent of the stock version."
          packSize:
            type: integer
            format: int32
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The productId.
      examples:
        - name: full
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 1
            packSize: 6
    StockDepleted:
      name: StockDepleted
      description: The product is out of stock.
      headers:
        type: object
        properties:
          ce_type:
            const: StockDepleted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockDepleted
        type: object
        required:
          - productId
          - version
          - name
          - at
        properties:
          productId:
            $ref: "#/components/schemas/ProductId"
          version:
            type: integer
            format: int64
          name:
            type: string
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The productId.
      examples:
        - name: full
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 11
            name: 샤또 마고 2015
            at: "2026-01-02T03:04:05.006007Z"
    StockReplenished:
      name: StockReplenished
      description: "The product is for sale again, after its backorders were filled."
      headers:
        type: object
        properties:
          ce_type:
            const: StockReplenished
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockReplenished
        type: object
        required:
          - productId
          - version
          - title
          - available
          - at
        properties:
          productId:
            $ref: "#/components/schemas/ProductId"
          version:
            type: integer
            format: int64
          title:
            $ref: "#/components/schemas/LocalizedText"
          available:
            type: integer
            format: int32
            description: The units that are for sale now.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The productId.
      examples:
        - name: full
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 12
            title:
              en: 샤또 마고 2015
            available: 60
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 12
            title:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
            available: 60
            at: "2026-01-02T03:04:05.006007Z"
    ReplenishmentFailed:
      name: ReplenishmentFailed
      description: The supplier did not accept the request after all attempts. The stock manager has to act.
      headers:
        type: object
        properties:
          ce_type:
            const: ReplenishmentFailed
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReplenishmentFailed
        type: object
        required:
          - productId
          - version
          - replenishmentId
          - title
          - quantity
          - attempts
          - lastError
          - at
        properties:
          productId:
            $ref: "#/components/schemas/ProductId"
          version:
            type: integer
            format: int64
          replenishmentId:
            $ref: "#/components/schemas/ReplenishmentId"
          title:
            $ref: "#/components/schemas/LocalizedText"
          quantity:
            type: integer
            format: int32
          attempts:
            type: integer
            format: int32
          lastError:
            type: string
          stockManagerEmail:
            type: string
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The productId.
      examples:
        - name: full
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 13
            replenishmentId: "0199a0b0-0000-7000-8000-000000000007"
            title:
              en: 샤또 마고 2015
            quantity: 60
            attempts: 5
            lastError: "503 from the supplier"
            stockManagerEmail: stock@winemall.example
            at: "2026-01-02T03:04:05.006007Z"
        - name: bare
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 13
            replenishmentId: "0199a0b0-0000-7000-8000-000000000007"
            title:
              en: 샤또 마고 2015
            quantity: 60
            attempts: 5
            lastError: "503 from the supplier"
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 13
            replenishmentId: "0199a0b0-0000-7000-8000-000000000007"
            title:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
            quantity: 60
            attempts: 5
            lastError: "503 from the supplier"
            at: "2026-01-02T03:04:05.006007Z"
    AdSuspensionRequested:
      name: AdSuspensionRequested
      description: "An advertised product is out of stock: suspend its advertisement."
      headers:
        type: object
        properties:
          ce_type:
            const: AdSuspensionRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AdSuspensionRequested
        type: object
        required:
          - productId
          - version
          - title
          - adManagerEmail
          - at
        properties:
          productId:
            $ref: "#/components/schemas/ProductId"
          version:
            type: integer
            format: int64
          title:
            $ref: "#/components/schemas/LocalizedText"
          adManagerEmail:
            type: string
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The productId.
      examples:
        - name: full
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 11
            title:
              en: 샤또 마고 2015
            adManagerEmail: ads@winemall.example
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 11
            title:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
            adManagerEmail: ads@winemall.example
            at: "2026-01-02T03:04:05.006007Z"
    AdResumptionRequested:
      name: AdResumptionRequested
      description: "An advertised product is in stock again: resume its advertisement."
      headers:
        type: object
        properties:
          ce_type:
            const: AdResumptionRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AdResumptionRequested
        type: object
        required:
          - productId
          - version
          - title
          - adManagerEmail
          - at
        properties:
          productId:
            $ref: "#/components/schemas/ProductId"
          version:
            type: integer
            format: int64
          title:
            $ref: "#/components/schemas/LocalizedText"
          adManagerEmail:
            type: string
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The productId.
      examples:
        - name: full
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 12
            title:
              en: 샤또 마고 2015
            adManagerEmail: ads@winemall.example
            at: "2026-01-02T03:04:05.006007Z"
        - name: titled
          payload:
            productId: "0199a0b0-0000-7000-8000-000000000003"
            version: 12
            title:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
            adManagerEmail: ads@winemall.example
            at: "2026-01-02T03:04:05.006007Z"
    RequestReplenishment:
      name: RequestReplenishment
      description: Order more units from the supplier.
      headers:
        type: object
        properties:
          ce_type:
            const: RequestReplenishment
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: RequestReplenishment
        type: object
        required:
          - replenishmentId
          - productId
          - quantity
          - requestedAt
        properties:
          replenishmentId:
            $ref: "#/components/schemas/ReplenishmentId"
          productId:
            $ref: "#/components/schemas/ProductId"
          quantity:
            type: integer
            format: int32
          requestedAt:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The productId.
      examples:
        - name: full
          payload:
            replenishmentId: "0199a0b0-0000-7000-8000-000000000007"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            quantity: 60
            requestedAt: "2026-01-02T03:04:05.006007Z"
    CheckCoupon:
      name: CheckCoupon
      description: Check whether the customer could use the coupon now. Other orders may use it meanwhile.
      headers:
        type: object
        properties:
          ce_type:
            const: CheckCoupon
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CheckCoupon
        type: object
        required:
          - commandId
          - orderId
          - customerId
          - promoCode
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          mailboxHash:
            type: string
            description: The keyed hash of the customer's mailbox; absent if it is unconfirmed.
          promoCode:
            $ref: "#/components/schemas/PromoCode"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            mailboxHash: kX3vQ9tLm2Zr
            promoCode: K7QW-3MXP-9TRE
        - name: bare
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            promoCode: K7QW-3MXP-9TRE
    RedeemCoupon:
      name: RedeemCoupon
      description: Redeem the coupon for the order.
      headers:
        type: object
        properties:
          ce_type:
            const: RedeemCoupon
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: RedeemCoupon
        type: object
        required:
          - commandId
          - orderId
          - customerId
          - promoCode
          - subtotal
          - lines
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          mailboxHash:
            type: string
            description: The keyed hash of the customer's mailbox; absent if it is unconfirmed.
          promoCode:
            $ref: "#/components/schemas/PromoCode"
          subtotal:
            type: integer
            format: int64
            description: "The list price of all lines in minor units, which is compared with the minimum."
          lines:
            type: array
            items:
              $ref: "#/components/schemas/DiscountableLine"
            description: "The lines after automatic discounts, from which the discount is calculated."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            mailboxHash: kX3vQ9tLm2Zr
            promoCode: K7QW-3MXP-9TRE
            subtotal: 989000
            lines: []
        - name: bare
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            promoCode: K7QW-3MXP-9TRE
            subtotal: 989000
            lines: []
        - name: discounted
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            promoCode: K7QW-3MXP-9TRE
            subtotal: 900000
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                type: RED
                amount: 700000
                fullPrice: false
              - productId: "00000000-0000-0000-0000-00000000000c"
                amount: 100000
                fullPrice: true
    ReturnCoupon:
      name: ReturnCoupon
      description: "Compensating command. The order was cancelled: make the coupon usable again. Also valid if `RedeemCoupon` has not arrived."
      headers:
        type: object
        properties:
          ce_type:
            const: ReturnCoupon
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReturnCoupon
        type: object
        required:
          - commandId
          - orderId
          - promoCode
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          promoCode:
            $ref: "#/components/schemas/PromoCode"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/compensate"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            promoCode: K7QW-3MXP-9TRE
    CouponAssigned:
      name: CouponAssigned
      description: "A user received a coupon, at once or after waiting on the waitlist."
      headers:
        type: object
        properties:
          ce_type:
            const: CouponAssigned
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CouponAssigned
        type: object
        required:
          - campaignId
          - customerId
          - version
          - couponCode
          - campaignName
          - fromWaitlist
          - validUntil
          - at
        properties:
          campaignId:
            $ref: "#/components/schemas/CampaignId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          couponCode:
            $ref: "#/components/schemas/PromoCode"
          campaignName:
            type: string
          fromWaitlist:
            type: boolean
          validUntil:
            type: string
            format: date-time
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            campaignId: "0199a0b0-0000-7000-8000-000000000006"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 2
            couponCode: K7QW-3MXP-9TRE
            campaignName: 봄맞이 할인
            fromWaitlist: true
            validUntil: "2026-01-02T03:30:00Z"
            at: "2026-01-02T03:04:05.006007Z"
    CouponWaitlisted:
      name: CouponWaitlisted
      description: A user is on the waitlist for a coupon.
      headers:
        type: object
        properties:
          ce_type:
            const: CouponWaitlisted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CouponWaitlisted
        type: object
        required:
          - campaignId
          - customerId
          - version
          - position
          - at
        properties:
          campaignId:
            $ref: "#/components/schemas/CampaignId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          position:
            type: integer
            format: int64
            description: The 1-based waitlist position.
          campaignName:
            type: string
            description: "The campaign name; present only when the user has just joined, not when the waitlist has moved."
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            campaignId: "0199a0b0-0000-7000-8000-000000000006"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 1
            position: 5000000000
            campaignName: 봄맞이 할인
            at: "2026-01-02T03:04:05.006007Z"
        - name: moved
          payload:
            campaignId: "0199a0b0-0000-7000-8000-000000000006"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 2
            position: 7
            at: "2026-01-02T03:04:05.006007Z"
    CouponWaitlistLeft:
      name: CouponWaitlistLeft
      description: A user has left the waitlist without a coupon.
      headers:
        type: object
        properties:
          ce_type:
            const: CouponWaitlistLeft
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CouponWaitlistLeft
        type: object
        required:
          - campaignId
          - customerId
          - version
          - campaignName
          - closed
          - at
        properties:
          campaignId:
            $ref: "#/components/schemas/CampaignId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          campaignName:
            type: string
          closed:
            type: boolean
            description: Whether the campaign ended; otherwise the user left.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            campaignId: "0199a0b0-0000-7000-8000-000000000006"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            campaignName: 봄맞이 할인
            closed: true
            at: "2026-01-02T03:04:05.006007Z"
    CouponRevoked:
      name: CouponRevoked
      description: Staff have revoked a user's coupon. No later event about the claim follows.
      headers:
        type: object
        properties:
          ce_type:
            const: CouponRevoked
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CouponRevoked
        type: object
        required:
          - campaignId
          - customerId
          - version
          - campaignName
          - at
        properties:
          campaignId:
            $ref: "#/components/schemas/CampaignId"
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          campaignName:
            type: string
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            campaignId: "0199a0b0-0000-7000-8000-000000000006"
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 4
            campaignName: 봄맞이 할인
            at: "2026-01-02T03:04:05.006007Z"
    StockReserved:
      name: StockReserved
      description: All lines of the order are reserved.
      headers:
        type: object
        properties:
          ce_type:
            const: StockReserved
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockReserved
        type: object
        required:
          - commandId
          - orderId
          - lines
          - fromBackorder
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          lines:
            type: array
            items:
              $ref: "#/components/schemas/PricedLine"
          fromBackorder:
            type: boolean
            description: Whether the order was backordered.
          priceTerms:
            title: PriceTerms
            allOf:
              - $ref: "#/components/schemas/PriceTerms"
            description: "The discounts and mixed cases that apply; absent if there are none, and the order neither has a promo code nor was backordered."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                unitPrice: 450000
                quantity: 2
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                title:
                  en: Chablis "Les Clos"
                unitPrice: 89000
                quantity: 1
            fromBackorder: true
        - name: discounted
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            lines:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Margaux
                unitPrice: 400000
                quantity: 2
            fromBackorder: false
            priceTerms:
              wines:
                - productId: "0199a0b0-0000-7000-8000-000000000003"
                  type: RED
                  reduced: false
              rules:
                - name:
                    en: Any twelve
                  percent: 10
                  minimumBottles: 12
                  wines:
                    types:
                      - RED
                    productIds:
                      - "0199a0b0-0000-7000-8000-000000000003"
              cases:
                - id: "00000000-0000-0000-0000-00000000000c"
                  name:
                    en: Pair
                  price: 700000
                  quantity: 1
                  parts:
                    - productId: "0199a0b0-0000-7000-8000-000000000003"
                      quantity: 2
                  discountable: true
    StockRejected:
      name: StockRejected
      description: "The stock was not reserved, not even for a part of the order."
      headers:
        type: object
        properties:
          ce_type:
            const: StockRejected
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockRejected
        type: object
        required:
          - commandId
          - orderId
          - reason
          - shortages
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          reason:
            title: CancelReason
            allOf:
              - $ref: "#/components/schemas/CancelReason"
            description: "The rejection reason: STOCK_OUT, PRODUCT_NOT_FOUND, WAIT_EXPIRED, INELIGIBLE, or OVERDUE if the order was already released."
          shortages:
            type: array
            items:
              $ref: "#/components/schemas/Shortage"
            description: The lines without enough stock.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            reason: STOCK_OUT
            shortages:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: 샤또 마고 2015
                requested: 2
                available: 1
              - productId: "0199a0b0-0000-7000-8000-000000000004"
                requested: 1
                available: 0
        - name: released-before
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            reason: OVERDUE
            shortages: []
        - name: titled
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            reason: STOCK_OUT
            shortages:
              - productId: "0199a0b0-0000-7000-8000-000000000003"
                title:
                  en: Château Margaux 2015
                  ko: 샤또 마고 2015
                requested: 2
                available: 1
    StockBackordered:
      name: StockBackordered
      description: "The order is backordered. Resent when its position changes, and followed by `StockReserved` or `StockRejected` with the same command ID."
      headers:
        type: object
        properties:
          ce_type:
            const: StockBackordered
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockBackordered
        type: object
        required:
          - commandId
          - orderId
          - productId
          - title
          - position
          - waitUntil
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          productId:
            $ref: "#/components/schemas/ProductId"
          title:
            $ref: "#/components/schemas/LocalizedText"
          position:
            type: integer
            format: int32
            description: The 1-based position in the backorder queue.
          waitUntil:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            title:
              en: 샤또 마고 2015
            position: 7
            waitUntil: "2026-01-02T03:30:00Z"
        - name: titled
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            productId: "0199a0b0-0000-7000-8000-000000000003"
            title:
              en: Château Margaux 2015
              ko: 샤또 마고 2015
            position: 7
            waitUntil: "2026-01-02T03:30:00Z"
    StockCommitted:
      name: StockCommitted
      description: The units of the order left the stock.
      headers:
        type: object
        properties:
          ce_type:
            const: StockCommitted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockCommitted
        type: object
        required:
          - commandId
          - orderId
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/commit-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
    HoldAdjusted:
      name: HoldAdjusted
      description: The removed units of an adjusted order were released.
      headers:
        type: object
        properties:
          ce_type:
            const: HoldAdjusted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: HoldAdjusted
        type: object
        required:
          - commandId
          - orderId
          - orderVersion
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          orderVersion:
            type: integer
            format: int64
            description: The order version from the command.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/adjust-hold/6"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            orderVersion: 6
    StockCommitRejected:
      name: StockCommitRejected
      description: "The stock cannot be committed: the order has no hold, as after a data loss."
      headers:
        type: object
        properties:
          ce_type:
            const: StockCommitRejected
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockCommitRejected
        type: object
        required:
          - commandId
          - orderId
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/commit-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
    StockSoldAtPos:
      name: StockSoldAtPos
      description: "Units that were held for the unpaid order have been sold at the POS. This is sent at once with the ID of the order's `ReserveStock`, and is also the reply to a later `ReserveStock` or `CommitStock`."
      headers:
        type: object
        properties:
          ce_type:
            const: StockSoldAtPos
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockSoldAtPos
        type: object
        required:
          - commandId
          - orderId
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/commit-stock/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
    StockReleased:
      name: StockReleased
      description: No units are held for the order any more. A late `ReserveStock` for it will be rejected.
      headers:
        type: object
        properties:
          ce_type:
            const: StockReleased
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockReleased
        type: object
        required:
          - commandId
          - orderId
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-stock/compensate"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
    StockReturned:
      name: StockReturned
      description: The units of the order are back in stock. A late `CommitStock` for it will be rejected.
      headers:
        type: object
        properties:
          ce_type:
            const: StockReturned
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StockReturned
        type: object
        required:
          - commandId
          - orderId
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/commit-stock/compensate"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
    CouponChecked:
      name: CouponChecked
      description: The customer could use the coupon now. It is not redeemed.
      headers:
        type: object
        properties:
          ce_type:
            const: CouponChecked
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CouponChecked
        type: object
        required:
          - commandId
          - orderId
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/check-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
    CouponRedeemed:
      name: CouponRedeemed
      description: The coupon is redeemed for the order.
      headers:
        type: object
        properties:
          ce_type:
            const: CouponRedeemed
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CouponRedeemed
        type: object
        required:
          - commandId
          - orderId
          - discount
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          discount:
            type: integer
            format: int64
            description: "The discount in minor units, at most the subtotal."
          minimumSubtotal:
            type: integer
            format: int64
            description: "The coupon's minimum subtotal, in minor units; absent if it has none."
          eligibleProductIds:
            type: array
            items:
              $ref: "#/components/schemas/ProductId"
            description: The wines that the discount is for; absent for all.
          terms:
            title: PromoCodeTerms
            allOf:
              - $ref: "#/components/schemas/PromoCodeTerms"
            description: The terms that gave the discount; absent if they were not recorded.
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            discount: 50000
        - name: discounted
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            discount: 50000
            eligibleProductIds:
              - "0199a0b0-0000-7000-8000-000000000003"
            terms:
              percent: 10
              max: 50000
              wines:
                types: []
                productIds:
                  - "0199a0b0-0000-7000-8000-000000000003"
              fullPriceOnly: true
        - name: minimum
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            discount: 50000
            minimumSubtotal: 300000
    CouponRejected:
      name: CouponRejected
      description: The coupon cannot be used for the order.
      headers:
        type: object
        properties:
          ce_type:
            const: CouponRejected
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CouponRejected
        type: object
        required:
          - commandId
          - orderId
          - problem
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
          problem:
            $ref: "#/components/schemas/PromoCodeProblem"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/forward"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            problem: NOT_OWNER
    CouponReturned:
      name: CouponReturned
      description: The order no longer uses a coupon. A late `RedeemCoupon` for it will be rejected.
      headers:
        type: object
        properties:
          ce_type:
            const: CouponReturned
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CouponReturned
        type: object
        required:
          - commandId
          - orderId
        properties:
          commandId:
            $ref: "#/components/schemas/CommandId"
          orderId:
            $ref: "#/components/schemas/OrderId"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The orderId.
      examples:
        - name: full
          payload:
            commandId: "0199a0b0-0000-7000-8000-000000000001/apply-coupon/compensate"
            orderId: "0199a0b0-0000-7000-8000-000000000001"
    CustomerRegistered:
      name: CustomerRegistered
      description: A user registered.
      headers:
        type: object
        properties:
          ce_type:
            const: CustomerRegistered
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CustomerRegistered
        type: object
        required:
          - customerId
          - version
          - email
          - name
          - locale
          - at
          - accountState
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          email:
            type: string
          name:
            type: string
          locale:
            type: string
            description: "The language of the user's emails, such as `ko` or `en`."
          at:
            type: string
            format: date-time
          accountState:
            $ref: "#/components/schemas/AccountState"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 1
            email: sommelier@example.com
            name: 김소믈리에
            locale: ko
            at: "2026-01-02T03:04:05.006007Z"
            accountState:
              groups:
                - "0199a0b0-0000-7000-8000-000000000090"
              unclaimed: true
              unconfirmed: false
              marketing:
                agreed: true
                at: "2026-01-02T03:04:05.006007Z"
                imported: true
                unsubscribeToken: unsubscribeToken
    CustomerChanged:
      name: CustomerChanged
      description: "A user's address, name, language or account state has changed."
      headers:
        type: object
        properties:
          ce_type:
            const: CustomerChanged
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CustomerChanged
        type: object
        required:
          - customerId
          - version
          - email
          - name
          - locale
          - at
          - accountState
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          email:
            type: string
          name:
            type: string
          locale:
            type: string
          at:
            type: string
            format: date-time
          accountState:
            $ref: "#/components/schemas/AccountState"
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 2
            email: sommelier@example.com
            name: Kim Sommelier
            locale: en
            at: "2026-01-02T03:04:05.006007Z"
            accountState:
              groups: []
              unclaimed: false
              unconfirmed: false
        - name: minor
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 2
            email: sommelier@example.com
            name: Kim Sommelier
            locale: en
            at: "2026-01-02T03:04:05.006007Z"
            accountState:
              groups: []
              unclaimed: false
              unconfirmed: false
              minor: true
        - name: blocked
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 2
            email: sommelier@example.com
            name: Kim Sommelier
            locale: en
            at: "2026-01-02T03:04:05.006007Z"
            accountState:
              groups: []
              unclaimed: false
              unconfirmed: false
              blockedMailboxHash: kX3vQ9tLm2Zr
        - name: guest
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 2
            email: sommelier@example.com
            name: Kim Sommelier
            locale: en
            at: "2026-01-02T03:04:05.006007Z"
            accountState:
              groups: []
              unclaimed: false
              unconfirmed: true
              guest: true
    GuestEmailCorrected:
      name: GuestEmailCorrected
      description: "A guest or staff corrected the guest's email address, or an unconfirmed account confirmed another one. The `CustomerChanged` with the same version has the new address."
      headers:
        type: object
        properties:
          ce_type:
            const: GuestEmailCorrected
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: GuestEmailCorrected
        type: object
        required:
          - customerId
          - version
          - mailboxHash
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          mailboxHash:
            type: string
            description: "The keyed hash of the new mailbox, as in the JWT claim `mailbox_hash`."
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 2
            mailboxHash: kX3vQ9tLm2Zr
            at: "2026-01-02T03:04:05.006007Z"
    CustomerBecameVip:
      name: CustomerBecameVip
      description: A user became a VIP by a paid order of 100 bottles or more.
      headers:
        type: object
        properties:
          ce_type:
            const: CustomerBecameVip
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CustomerBecameVip
        type: object
        required:
          - customerId
          - version
          - orderId
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          orderId:
            $ref: "#/components/schemas/OrderId"
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            orderId: "0199a0b0-0000-7000-8000-000000000001"
            at: "2026-01-02T03:04:05.006007Z"
    CustomerDeleted:
      name: CustomerDeleted
      description: A user's account was deleted. Delete their personal data.
      headers:
        type: object
        properties:
          ce_type:
            const: CustomerDeleted
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: CustomerDeleted
        type: object
        required:
          - customerId
          - version
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          at:
            type: string
            format: date-time
          contact:
            title: Contact
            allOf:
              - $ref: "#/components/schemas/Contact"
            description: "The contact details, which may be kept only while the shop owes the customer money or wine; absent if a repair republishes the event after the account is gone."
          sendConfirmation:
            type: boolean
            description: "True if the account was deleted by the customer or at their request, which must be confirmed by an email to the contact; otherwise absent."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 4
            at: "2026-01-02T03:04:05.006007Z"
        - name: contact
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 4
            at: "2026-01-02T03:04:05.006007Z"
            contact:
              email: sommelier@example.com
              name: Kim Sommelier
              locale: en
        - name: sendConfirmation
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 4
            at: "2026-01-02T03:04:05.006007Z"
            contact:
              email: sommelier@example.com
              name: Kim Sommelier
              locale: en
            sendConfirmation: true
    EmailConfirmationRequested:
      name: EmailConfirmationRequested
      description: "A user has to confirm an email address: the one they signed up with, a new one, or one that a visitor entered for the mailing list."
      headers:
        type: object
        properties:
          ce_type:
            const: EmailConfirmationRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: EmailConfirmationRequested
        type: object
        required:
          - customerId
          - version
          - email
          - locale
          - token
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          email:
            type: string
            description: The address to which the link is sent.
          previousEmail:
            type: string
            description: "The old address, which is notified that it will be replaced."
          locale:
            type: string
          token:
            type: string
            description: The encrypted token for the link `/confirm?token=`.
          at:
            type: string
            format: date-time
          taken:
            type: boolean
            description: "True if the address belongs to another account, whose owner gets a notice instead of the link; otherwise absent."
          subscription:
            type: boolean
            description: "True if the link subscribes the address to marketing emails, in which case `customerId` is an unused ID; otherwise absent."
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            email: new@example.com
            previousEmail: sommelier@example.com
            locale: en
            token: oneTimeToken
            at: "2026-01-02T03:04:05.006007Z"
        - name: signUp
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 1
            email: sommelier@example.com
            locale: ko
            token: oneTimeToken
            at: "2026-01-02T03:04:05.006007Z"
        - name: taken
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 1
            email: sommelier@example.com
            locale: ko
            token: oneTimeToken
            at: "2026-01-02T03:04:05.006007Z"
            taken: true
        - name: subscription
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 0
            email: sommelier@example.com
            locale: ko
            token: oneTimeToken
            at: "2026-01-02T03:04:05.006007Z"
            subscription: true
    ReminderRequested:
      name: ReminderRequested
      description: "A subscriber has confirmed the address, and had asked to be reminded of a release."
      headers:
        type: object
        properties:
          ce_type:
            const: ReminderRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: ReminderRequested
        type: object
        required:
          - customerId
          - version
          - saleId
          - grade
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          saleId:
            $ref: "#/components/schemas/SaleId"
          grade:
            type: string
            description: "The name of the user's grade, which decides when the release opens to them."
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            saleId: "0199a0b0-0000-7000-8000-000000000005"
            grade: STANDARD
            at: "2026-01-02T03:04:05.006007Z"
    PasswordResetRequested:
      name: PasswordResetRequested
      description: A user requested a link that sets a password.
      headers:
        type: object
        properties:
          ce_type:
            const: PasswordResetRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PasswordResetRequested
        type: object
        required:
          - customerId
          - version
          - email
          - locale
          - token
          - first
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          email:
            type: string
          locale:
            type: string
          token:
            type: string
            description: The encrypted token for the link `/reset?token=`.
          first:
            type: boolean
            description: True if the user has no password yet.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            email: sommelier@example.com
            locale: en
            token: oneTimeToken
            first: false
            at: "2026-01-02T03:04:05.006007Z"
    LoginLinkRequested:
      name: LoginLinkRequested
      description: A visitor requested a login link.
      headers:
        type: object
        properties:
          ce_type:
            const: LoginLinkRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: LoginLinkRequested
        type: object
        required:
          - customerId
          - version
          - email
          - locale
          - token
          - at
        properties:
          customerId:
            title: CustomerId
            allOf:
              - $ref: "#/components/schemas/CustomerId"
            description: "The user, or an unused ID if the address has no account yet."
          version:
            type: integer
            format: int64
          email:
            type: string
          locale:
            type: string
          token:
            type: string
            description: The encrypted token for the link `/login-link?token=`.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            email: sommelier@example.com
            locale: en
            token: oneTimeToken
            at: "2026-01-02T03:04:05.006007Z"
    AccountClaimRequested:
      name: AccountClaimRequested
      description: The owner of an imported account is invited to claim it.
      headers:
        type: object
        properties:
          ce_type:
            const: AccountClaimRequested
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: AccountClaimRequested
        type: object
        required:
          - customerId
          - version
          - email
          - locale
          - token
          - toGroup
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          email:
            type: string
          locale:
            type: string
          token:
            type: string
            description: The encrypted token for the link `/claim?token=`.
          toGroup:
            type: boolean
            description: "Whether staff invite a whole group, so that the customer is not waiting for it."
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            email: sommelier@example.com
            locale: en
            token: oneTimeToken
            toGroup: true
            at: "2026-01-02T03:04:05.006007Z"
    StaffInvited:
      name: StaffInvited
      description: A user is invited to join the shop's staff.
      headers:
        type: object
        properties:
          ce_type:
            const: StaffInvited
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StaffInvited
        type: object
        required:
          - customerId
          - version
          - email
          - locale
          - token
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          email:
            type: string
          locale:
            type: string
          token:
            type: string
            description: The encrypted token for the link `/staff-invitation?token=`.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            email: sommelier@example.com
            locale: en
            token: oneTimeToken
            at: "2026-01-02T03:04:05.006007Z"
    PasswordChanged:
      name: PasswordChanged
      description: "A user's password was changed or reset. The email links to the page that resets the password, and needs no token."
      headers:
        type: object
        properties:
          ce_type:
            const: PasswordChanged
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PasswordChanged
        type: object
        required:
          - customerId
          - version
          - email
          - locale
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          email:
            type: string
          locale:
            type: string
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            email: sommelier@example.com
            locale: en
            at: "2026-01-02T03:04:05.006007Z"
    PasskeyAdded:
      name: PasskeyAdded
      description: "A passkey was added to a user's account. The email links to the page that resets the password, and needs no token."
      headers:
        type: object
        properties:
          ce_type:
            const: PasskeyAdded
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: PasskeyAdded
        type: object
        required:
          - customerId
          - version
          - at
        properties:
          customerId:
            $ref: "#/components/schemas/CustomerId"
          version:
            type: integer
            format: int64
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            at: "2026-01-02T03:04:05.006007Z"
    SecurityChangeMade:
      name: SecurityChangeMade
      description: "A security-sensitive change was made, and all administrators must be notified. The email links to the console, and needs no token."
      headers:
        type: object
        properties:
          ce_type:
            const: SecurityChangeMade
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: SecurityChangeMade
        type: object
        required:
          - customerId
          - version
          - name
          - change
          - subjects
          - roles
          - at
        properties:
          customerId:
            title: CustomerId
            allOf:
              - $ref: "#/components/schemas/CustomerId"
            description: "The administrator who made the change, or whose account has caused it."
          version:
            type: integer
            format: int64
          name:
            type: string
            description: The name of that administrator; empty if the shop has made the change by itself.
          change:
            $ref: "#/components/schemas/SecurityChange"
          subjects:
            type: array
            items:
              type: string
            description: "The names of the keys, or the address of the user, that the change is about."
          roles:
            type: array
            items:
              type: string
            description: The roles granted to the API key or user.
          formerAdministrator:
            title: CustomerId
            allOf:
              - $ref: "#/components/schemas/CustomerId"
            description: "The user whom the change is about, if that user was an administrator before it. That user is notified as well."
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The customerId.
      examples:
        - name: full
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            name: Kim
            change: KEY_CREATED
            subjects:
              - Till 1
            roles:
              - CELLAR
            at: "2026-01-02T03:04:05.006007Z"
        - name: roleRemoved
          payload:
            customerId: "0199a0b0-0000-7000-8000-000000000002"
            version: 3
            name: Kim
            change: ROLE_REMOVED
            subjects:
              - sommelier@example.com
            roles: []
            formerAdministrator: "0199a0b0-0000-7000-8000-000000000099"
            at: "2026-01-02T03:04:05.006007Z"
    StaffInvolved:
      name: StaffInvolved
      description: A staff member or an API key changed something about an order or a customer.
      headers:
        type: object
        properties:
          ce_type:
            const: StaffInvolved
      traits:
        - $ref: "#/components/messageTraits/cloudEvent"
      payload:
        title: StaffInvolved
        type: object
        required:
          - subjectId
          - at
        properties:
          subjectId:
            type: string
            format: uuid
            description: The ID of the order or the customer.
          at:
            type: string
            format: date-time
      bindings:
        kafka:
          bindingVersion: "0.5.0"
          key:
            type: string
            format: uuid
            description: The subjectId.
      examples:
        - name: full
          payload:
            subjectId: "0199a0b0-0000-7000-8000-000000000001"
            at: "2026-01-02T03:04:05.006007Z"
    DeadLetter:
      name: DeadLetter
      description: A record that could not be handled.
      headers:
        type: object
        required:
          - dlt_error
          - dlt_reason
          - dlt_topic
          - dlt_partition
          - dlt_offset
          - dlt_at
        properties:
          dlt_error:
            type: string
            description: The exception's class.
          dlt_reason:
            type: string
            description: The exception's message.
          dlt_topic:
            type: string
            description: The original topic.
          dlt_partition:
            type: string
            description: The original partition.
          dlt_offset:
            type: string
            description: The original offset.
          dlt_at:
            type: string
            format: date-time
            description: When the record became a dead letter.
      payload:
        title: DeadLetter
        description: The original value.
  messageTraits:
    cloudEvent:
      headers:
        type: object
        required:
          - ce_specversion
          - ce_id
          - ce_type
          - ce_source
          - ce_subject
          - ce_time
          - content-type
        properties:
          ce_specversion:
            const: "1.0"
          ce_id:
            type: string
            description: The same in every delivery of a message; the commandId of a command.
          ce_type:
            type: string
            description: The message type.
          ce_source:
            type: string
            format: uri-reference
            description: "The sending service, such as /order-service."
          ce_subject:
            type: string
            description: The record's key.
          ce_time:
            type: string
            format: date-time
            description: When this record was sent.
          content-type:
            const: application/json
          traceparent:
            type: string
            description: The W3C trace context.
  schemas:
    AccountState:
      title: AccountState
      type: object
      required:
        - groups
        - unclaimed
        - unconfirmed
      properties:
        groups:
          type: array
          items:
            $ref: "#/components/schemas/CustomerGroupId"
          description: The merchant's groups that the user is in.
        unclaimed:
          type: boolean
          description: "True if the merchant has imported the account, and its owner has not claimed it."
        unconfirmed:
          type: boolean
          description: True if the user signed up with the address and has not confirmed it.
        marketing:
          title: MarketingDecision
          allOf:
            - $ref: "#/components/schemas/MarketingDecision"
          description: "The marketing consent; absent if the user has not decided, or has yet to confirm their address."
        minor:
          type: boolean
          description: True if the age check has found a minor and has not been passed since; otherwise absent.
        blockedMailboxHash:
          type: string
          description: "The keyed hash of the user's mailbox, as in the JWT claim `mailbox_hash`, if staff have blocked the account; otherwise absent."
        guest:
          type: boolean
          description: True if the address is only the contact for a guest's orders; otherwise absent.
      description: The account state that determines which emails a user receives and whether they can log in.
    AdjustedLine:
      title: AdjustedLine
      type: object
      required:
        - productId
        - quantity
        - writtenOff
      properties:
        productId:
          $ref: "#/components/schemas/ProductId"
        quantity:
          type: integer
          format: int32
          description: The units that the order still has.
        writtenOff:
          type: integer
          format: int32
          description: "The removed units that are not restocked, or not until they are returned."
        packSize:
          type: integer
          format: int32
          description: "The bottles in one unit; absent for single bottles, and 0 for goods."
      description: "The remaining quantity of one wine after a partial cancellation or refund. Neither the quantity nor its sum with the written-off units ever increases, so a stale message cannot undo a newer one."
    CampaignId:
      title: CampaignId
      type: string
      format: uuid
      description: Identifies a coupon campaign.
    CancelReason:
      title: CancelReason
      type: string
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
        - AMOUNT_MISMATCH
      description: Why an order was cancelled. Also shown in the customer's order.
    CaseWine:
      title: CaseWine
      type: object
      required:
        - productId
        - title
        - quantity
      properties:
        productId:
          $ref: "#/components/schemas/ProductId"
        title:
          $ref: "#/components/schemas/LocalizedText"
        quantity:
          type: integer
          format: int32
          description: Its units in all cases of the line.
      description: One wine of a mixed case.
    CommandId:
      title: CommandId
      type: string
      description: "Identifies a command and serves as its idempotency key. A retried command has the same ID, and the reply echoes it."
    Contact:
      title: Contact
      type: object
      required:
        - email
        - name
        - locale
      properties:
        email:
          type: string
          description: The email address.
        name:
          type: string
          description: The customer's name.
        locale:
          type: string
          description: "A language code, such as `ko` or `en`."
      description: The contact details of a customer whose account was deleted.
    CustomerGroupId:
      title: CustomerGroupId
      type: string
      format: uuid
      description: Identifies a customer group.
    CustomerId:
      title: CustomerId
      type: string
      format: uuid
      description: "Identifies a user. Not an email address, because those change."
    DeliveryPrice:
      title: DeliveryPrice
      type: object
      required:
        - cost
      properties:
        upTo:
          type: integer
          format: int32
          description: The maximum number of bottles in the parcel; absent if unlimited.
        cost:
          type: integer
          format: int64
          description: "The price, in minor units of the shop's currency."
      description: The delivery price of one parcel.
    DeliveryRate:
      title: DeliveryRate
      type: object
      required:
        - prices
      properties:
        zone:
          type: string
          description: The zone name; absent if the shop has a flat rate.
        prices:
          type: array
          items:
            $ref: "#/components/schemas/DeliveryPrice"
          description: "The prices, from the smallest parcel to the largest."
        freeFrom:
          type: integer
          format: int64
          description: "The free delivery threshold: a subtotal in minor units, before any coupon."
      description: "The delivery rate of one zone (ADR 82). An order keeps the rate of its zone, and both the saga and order-service compute with it."
    DiscountableLine:
      title: DiscountableLine
      type: object
      required:
        - productId
        - amount
        - fullPrice
      properties:
        productId:
          $ref: "#/components/schemas/ProductId"
        type:
          type: string
          description: "The wine type, such as `RED`; absent if it is unknown."
        amount:
          type: integer
          format: int64
          description: "The line's price after automatic discounts, in minor units."
        fullPrice:
          type: boolean
          description: "Whether the wine is neither reduced, nor discounted automatically or in a mixed case."
      description: An order line as a promo code sees it.
    EarmarkSwap:
      title: EarmarkSwap
      type: object
      required:
        - firstItemId
        - version
        - productId
        - otherItemId
      properties:
        firstItemId:
          title: SaleId
          allOf:
            - $ref: "#/components/schemas/SaleId"
          description: The item that has the ID of the offer.
        version:
          type: integer
          format: int32
          description: The version of the first item's new plan.
        productId:
          title: ProductId
          allOf:
            - $ref: "#/components/schemas/ProductId"
          description: The wine that moves from the first item to the other.
        otherItemId:
          $ref: "#/components/schemas/SaleId"
      description: "The first item of a planned offer has exchanged its wine with another item, so their earmarks change places. The commands of both items carry the swap, and the first to arrive applies it."
    EnteredItem:
      title: EnteredItem
      type: object
      required:
        - quantity
      properties:
        wine:
          $ref: "#/components/schemas/LocalizedText"
        quantity:
          type: integer
          format: int32
        packSize:
          type: integer
          format: int32
          description: The bottles in one unit; absent for single bottles.
      description: The quantity of one wine that a ballot entry requests.
    InvoiceKind:
      title: InvoiceKind
      type: string
      enum:
        - INVOICE
        - CREDIT_NOTE
      description: Whether a document charges an amount or credits it.
    Kind:
      title: Kind
      type: string
      enum:
        - RECEIVED
        - REPAID
        - WITHDRAWN
      description: The kind of entry that staff made in the order's account.
    LocalizedText:
      title: LocalizedText
      type: object
      required:
        - en
      properties:
        en:
          type: string
      additionalProperties:
        type: string
      description: "A localised text, keyed by language code. It holds only the translations that exist, and the others fall back when they are read, so that no copy can go stale."
    MarketingDecision:
      title: MarketingDecision
      type: object
      required:
        - agreed
        - at
        - imported
        - unsubscribeToken
      properties:
        agreed:
          type: boolean
          description: False if the consent was withdrawn.
        at:
          type: string
          format: date-time
        imported:
          type: boolean
          description: True if the decision comes from the merchant's file; no email confirms it.
        unsubscribeToken:
          type: string
          description: "The token for the link `/api/marketing/unsubscribe?token=`. It can withdraw the consent, and do nothing else."
      description: A user's latest email marketing consent decision.
    MixedCase:
      title: MixedCase
      type: object
      required:
        - id
        - name
        - price
        - quantity
        - parts
      properties:
        id:
          type: string
          format: uuid
        name:
          $ref: "#/components/schemas/LocalizedText"
        price:
          type: integer
          format: int64
          description: The price of one case.
        quantity:
          type: integer
          format: int32
          description: The number of cases ordered.
        parts:
          type: array
          items:
            $ref: "#/components/schemas/Part"
          description: The units of each wine in one case.
        discountable:
          type: boolean
          description: "True if its bottles count towards automatic discounts, and get them where that is cheaper than `price`; absent if they do neither. It is stored so that the amounts of an order never change."
      description: "A selection of wines at one price, and how many of it the customer orders."
    NamedSaving:
      title: NamedSaving
      type: object
      required:
        - name
        - amount
      properties:
        name:
          title: LocalizedText
          allOf:
            - $ref: "#/components/schemas/LocalizedText"
          description: The name of the discount or the case.
        amount:
          type: integer
          format: int64
          description: "The saving, in minor units of the shop's currency."
      description: What a basket or an order saves through one automatic discount or mixed case.
    NewBankAccount:
      title: NewBankAccount
      type: object
      required:
        - bank
        - number
        - holder
        - savedBy
        - at
      properties:
        bank:
          type: string
        number:
          type: string
        holder:
          type: string
        savedBy:
          type: string
          description: The name of the administrator.
        at:
          type: string
          format: date-time
      description: The new bank account for customer transfers.
    OfferedShare:
      title: OfferedShare
      type: object
      required:
        - productId
        - quantity
        - price
      properties:
        productId:
          $ref: "#/components/schemas/ProductId"
        wine:
          $ref: "#/components/schemas/LocalizedText"
        quantity:
          type: integer
          format: int32
          description: The offered units; 0 if the customer can only request some.
        price:
          type: integer
          format: int64
          description: The unit price in minor units.
        packSize:
          type: integer
          format: int32
          description: The bottles in one unit; absent for single bottles.
        unitMl:
          type: integer
          format: int32
          description: "The millilitres in one unit, for the price per litre."
      description: A customer's share of one wine of an allocation.
    OrderId:
      title: OrderId
      type: string
      format: uuid
      description: Identifies an order and its saga.
    OrderLine:
      title: OrderLine
      type: object
      required:
        - productId
        - quantity
      properties:
        productId:
          $ref: "#/components/schemas/ProductId"
        quantity:
          type: integer
          format: int32
        unitPrice:
          type: integer
          format: int64
          description: "The unit price agreed with the customer, in minor units; absent for the list price."
        itemId:
          title: SaleId
          allOf:
            - $ref: "#/components/schemas/SaleId"
          description: The offer item whose allotment supplies the line; absent for the order's `saleId`.
      description: A quantity of one wine.
    OrderedCase:
      title: OrderedCase
      type: object
      required:
        - caseId
        - quantity
      properties:
        caseId:
          type: string
          format: uuid
          description: The mixed case ID.
        quantity:
          type: integer
          format: int32
          description: The number of cases.
      description: A number of one mixed case.
    Parcel:
      title: Parcel
      type: object
      required:
        - trackingNumber
      properties:
        trackingNumber:
          type: string
          description: The carrier's tracking number.
        trackingUrl:
          type: string
          description: The URL of the tracking page; absent if the carrier is unknown.
      description: One parcel of a shipment.
    Part:
      title: Part
      type: object
      required:
        - productId
        - quantity
      properties:
        productId:
          $ref: "#/components/schemas/ProductId"
        quantity:
          type: integer
          format: int32
      description: The units of one wine in a mixed case.
    PaymentMethod:
      title: PaymentMethod
      type: string
      enum:
        - PROVIDER
        - AT_PICKUP
        - TRANSFER
      description: The payment method of an order.
    Position:
      title: Position
      type: object
      required:
        - customerId
        - ticket
        - position
      properties:
        customerId:
          $ref: "#/components/schemas/CustomerId"
        ticket:
          type: integer
          format: int64
          description: "The number with which the customer joined, as in `SaleNotice#ticket`."
        position:
          type: integer
          format: int64
          description: The 1-based waitlist position.
      description: One customer on the waitlist.
    PriceRequest:
      title: PriceRequest
      type: object
      required:
        - groups
        - cases
        - hasPromoCode
      properties:
        groups:
          type: array
          items:
            $ref: "#/components/schemas/CustomerGroupId"
          description: The customer's groups.
        cases:
          type: array
          items:
            $ref: "#/components/schemas/OrderedCase"
          description: "The mixed cases, whose bottles are among the order's lines."
        hasPromoCode:
          type: boolean
          description: "Whether the order has a promo code, which may be limited to some wines."
      description: "What an order's prices depend on besides its lines. An order without one gets the list price or the agreed price, and no automatic discount."
    PriceTerms:
      title: PriceTerms
      type: object
      required:
        - wines
        - rules
        - cases
      properties:
        wines:
          type: array
          items:
            $ref: "#/components/schemas/Wine"
          description: What the terms need to know about each wine of the order.
        rules:
          type: array
          items:
            $ref: "#/components/schemas/Rule"
          description: The automatic discounts that the customer could get.
        cases:
          type: array
          items:
            $ref: "#/components/schemas/MixedCase"
          description: The mixed cases that the order's lines fill.
        promoCode:
          title: PromoCodeTerms
          allOf:
            - $ref: "#/components/schemas/PromoCodeTerms"
          description: "The terms of the redeemed promo code; absent if the order has none, or if each unit keeps its share of the code's discount."
      description: "The automatic discounts and mixed cases under which an order was priced. `savingsOn` is the one pricing function of the quote, the order and all later changes (ADR 112). Amounts are in minor units."
    PricedLine:
      title: PricedLine
      type: object
      required:
        - productId
        - title
        - unitPrice
        - quantity
      properties:
        productId:
          $ref: "#/components/schemas/ProductId"
        title:
          $ref: "#/components/schemas/LocalizedText"
        unitPrice:
          type: integer
          format: int64
          description: The unit price in minor units.
        quantity:
          type: integer
          format: int32
        packSize:
          type: integer
          format: int32
          description: "The bottles in one unit; absent for single bottles, and 0 for goods."
        contents:
          type: array
          items:
            $ref: "#/components/schemas/CaseWine"
          description: "The wines of a mixed case; absent on other lines. Only messages for emails list a case as one line, which has the ID and the name of the case, and the list price of its wines."
        caseName:
          title: LocalizedText
          allOf:
            - $ref: "#/components/schemas/LocalizedText"
          description: The mixed case that these units are a part of; absent on other lines.
      description: An order line with the title and price that the wine had when its stock was reserved.
    ProductId:
      title: ProductId
      type: string
      format: uuid
      description: Identifies a wine.
    PromoCode:
      title: PromoCode
      type: string
      description: "The code of a user's own coupon, or a discount code that any customer can use."
    PromoCodeProblem:
      title: PromoCodeProblem
      type: string
      enum:
        - UNKNOWN
        - NOT_OWNER
        - USED
        - EXPIRED
        - NOT_YET_VALID
        - BELOW_MINIMUM
        - EMAIL_NOT_CONFIRMED
        - NO_ELIGIBLE_WINE
      description: Why a promo code was rejected.
    PromoCodeTerms:
      title: PromoCodeTerms
      type: object
      required:
        - percent
        - wines
        - fullPriceOnly
      properties:
        percent:
          type: integer
          format: int32
          description: "The discount, from 1 to 100. A fixed amount is 100 % with a cap."
        max:
          type: integer
          format: int64
          description: "The cap on the discount, in minor units; absent if there is none."
        wines:
          title: WineSelection
          allOf:
            - $ref: "#/components/schemas/WineSelection"
          description: The wines that the code is for.
        fullPriceOnly:
          type: boolean
          description: Whether lines that are already reduced or discounted are excluded.
      description: "How a redeemed promo code discounts a basket that meets its minimum. coupon-service applies the terms to the order, and order-service to what the customer keeps of it."
    Purchase:
      title: Purchase
      type: object
      required:
        - lines
        - discount
        - toAddress
        - withdrawalDays
      properties:
        lines:
          type: array
          items:
            $ref: "#/components/schemas/PricedLine"
        discount:
          type: integer
          format: int64
          description: "The total discount, in minor units."
        deliveryCost:
          type: integer
          format: int64
          description: "The delivery cost charged, in minor units; absent if there was none."
        storeName:
          title: LocalizedText
          allOf:
            - $ref: "#/components/schemas/LocalizedText"
          description: "The pick-up store; absent if it is shipped, or staff decide."
        storeAddress:
          $ref: "#/components/schemas/LocalizedText"
        toAddress:
          type: boolean
          description: Whether it is shipped to the address in the order.
        termsVersion:
          type: string
          description: "The version of the merchant's terms that the customer was shown, or else that were in force."
        deliveryAddress:
          type: string
          description: "The delivery address on one line, without name and phone; absent unless it is shipped."
        replaces:
          title: OrderId
          allOf:
            - $ref: "#/components/schemas/OrderId"
          description: The order whose bottles this one replaces at no charge; otherwise absent.
        withdrawalDays:
          type: integer
          format: int32
          description: "The return period in days, as agreed at the time of the order."
        vat:
          title: PurchaseVat
          allOf:
            - $ref: "#/components/schemas/PurchaseVat"
          description: The included VAT; absent if no rate was configured at the time of the order.
        savings:
          type: array
          items:
            $ref: "#/components/schemas/NamedSaving"
          description: "The automatic discounts and the savings of mixed cases, which are part of `discount`; absent if there are none."
        promoCode:
          title: PromoCode
          allOf:
            - $ref: "#/components/schemas/PromoCode"
          description: The promo code; absent unless a part of `discount` comes from it.
        giftMessage:
          type: string
          description: The message that the customer wrote for the packing slip.
      description: "The items and delivery details of a purchase, for the contract that is emailed to the customer."
    PurchaseVat:
      title: PurchaseVat
      type: object
      required:
        - percent
        - amount
      properties:
        percent:
          type: number
          description: "The VAT rate, as a percentage of the net price."
        amount:
          type: integer
          format: int64
          description: The VAT amount in minor units.
        export:
          type: boolean
          description: True if the purchase is free of VAT because it is exported; otherwise absent.
      description: The VAT included in a purchase total.
    ReplenishmentId:
      title: ReplenishmentId
      type: string
      format: uuid
      description: Identifies a request to the supplier.
    Repricing:
      title: Repricing
      type: object
      required:
        - savingLost
        - promoCodeLost
        - deliveryAdded
      properties:
        savingLost:
          type: integer
          format: int64
          description: The automatic discounts and mixed case prices that the items no longer earn.
        promoCodeLost:
          type: integer
          format: int64
          description: The discount of a promo code whose minimum they no longer meet.
        deliveryAdded:
          type: integer
          format: int64
          description: "The delivery cost, because they no longer qualify for free delivery."
        savings:
          type: array
          items:
            $ref: "#/components/schemas/NamedSaving"
          description: "The savings that `savingLost` comes from, each with the amount that the order showed for it; absent if none is lost or their names are unknown."
        promoCodeDiscount:
          type: integer
          format: int64
          description: The amount that the order showed for the promo code; absent if none of it is lost or it is unknown.
      description: "Why the items that a customer keeps cost more after others were removed. The quote, the timeline and the emails all report this one record. Amounts are in minor units."
    Rule:
      title: Rule
      type: object
      required:
        - name
        - percent
        - minimumBottles
        - wines
      properties:
        name:
          $ref: "#/components/schemas/LocalizedText"
        percent:
          type: integer
          format: int32
          description: "The discount, from 1 to 100."
        minimumBottles:
          type: integer
          format: int32
          description: The bottles of the selected wines that an order needs.
        wines:
          $ref: "#/components/schemas/WineSelection"
      description: An automatic discount.
    SaleId:
      title: SaleId
      type: string
      format: uuid
      description: "Identifies a sale, which is a release, an allocation or a ballot."
    SecurityChange:
      title: SecurityChange
      type: string
      enum:
        - KEY_CREATED
        - KEYS_REVOKED
        - KEYS_KEPT
        - KEYS_ORPHANED
        - KEY_ADOPTED
        - STAFF_INVITED
        - ROLE_CHANGED
        - ROLE_REMOVED
        - TWO_FACTOR_RESET
        - ADMINISTRATOR_RECOVERED
        - ACCOUNT_DATA_LOST
        - WEBHOOK_ADDED
        - WEBHOOK_CHANGED
        - WEBHOOK_SECRET_REPLACED
        - WEBHOOKS_SUSPENDED
        - BANK_ACCOUNT_CHANGED
        - BANK_ACCOUNT_SUSPENDED
      description: A security-sensitive change to shop access or payouts. All administrators are notified.
    Shortage:
      title: Shortage
      type: object
      required:
        - productId
        - requested
        - available
      properties:
        productId:
          title: ProductId
          allOf:
            - $ref: "#/components/schemas/ProductId"
          description: The product ID.
        title:
          title: LocalizedText
          allOf:
            - $ref: "#/components/schemas/LocalizedText"
          description: The product title; absent if the product does not exist.
        requested:
          type: integer
          format: int32
          description: The number of units ordered.
        available:
          type: integer
          format: int32
          description: The number of units available at the time.
      description: An order line that could not be reserved.
    TransferAccount:
      title: TransferAccount
      type: object
      required:
        - bank
        - number
        - holder
      properties:
        bank:
          type: string
        number:
          type: string
          description: The account number or the IBAN.
        holder:
          type: string
      description: "The merchant's bank account, as shown to customers."
    WhenOutOfStock:
      title: WhenOutOfStock
      type: string
      enum:
        - CANCEL
        - BACKORDER
      description: "What happens to the order if the wine is out of stock: it is cancelled, or becomes a backorder."
    Wine:
      title: Wine
      type: object
      required:
        - productId
        - type
        - reduced
      properties:
        productId:
          $ref: "#/components/schemas/ProductId"
        type:
          type: string
          description: "The wine type, such as `RED`."
        reduced:
          type: boolean
          description: Whether the wine is sold below its regular price.
      description: The facts about an ordered product that decide which discounts apply to it.
    WineSelection:
      title: WineSelection
      type: object
      required:
        - types
        - productIds
      properties:
        types:
          type: array
          items:
            type: string
          description: "The wine types, such as `RED`."
        productIds:
          type: array
          items:
            $ref: "#/components/schemas/ProductId"
          description: "Individual wines, in addition to those of the types."
      description: "The wines to which an automatic discount or a discount code applies. If both lists are empty, it applies to all."
    WithdrawalReason:
      title: WithdrawalReason
      type: string
      enum:
        - CHANGED_MIND
        - DAMAGED
        - FAULTY
        - WRONG_WINE
      description: The customer's reason for a withdrawal.
