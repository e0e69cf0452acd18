# The endpoint groups in /docs, each with its controllers' tags. This list becomes x-tagGroups in
# the OpenAPI document. Groups cannot replace the tags, because generated clients name their
# classes after tags (ADR 43).
- name: Products
  tags: [Product, PriceChange, DiscountRule, MixedCase, PriceQuote, Term, Photo, OwnTerm, RestockSubscription, Unsubscribe, SkuLookup]
- name: Orders
  tags: [Order, Timeline, Address, ChangedOrder, StaffAction]
- name: Payments
  tags: [Payment, OrderPaymentMethods, OfflinePayment, PaymentExtension, MoneyEntry, BankStatement, BankTransfer, Reinstatement, PaymentNotification]
- name: Fulfilment
  tags: [Fulfilment, ShipmentImport]
- name: Cancellations, returns and refunds
  tags: [Cancellation, Quote, Refund, Return, Withdrawal, WithdrawalStatement, Replacement, OpenRefund, Dispute]
- name: Flash sale entries
  tags: [Entry, AllocationRequest, ReleaseReminder]
- name: Flash sale management
  tags: [Sale, Story, ReleaseReport, SaleCancellation, Review, RelatedEntry]
- name: Allocations
  tags: [Allocation, List]
- name: Coupons
  tags: [Campaign, CampaignReport, Claim, OwnCoupon, CouponReturn, DiscountCode]
- name: Authentication
  tags: [Auth, Session, Provider, Passkey, ResetPassword, ClaimAccount, Key]
- name: Accounts
  tags: [User, TwoFactor, Identification, Marketing]
- name: Inventory
  tags: [Stock, StockUpdate, Shortage, Replenishment, Delivery]
- name: Product imports
  tags: [Import, ImportDraft, ImportPhoto, ProductFile]
- name: Customers
  tags: [Customer, CustomerDirectory, CustomerOrder, CustomerClaims, CustomerRecord, CustomerGroup, GroupInvitation, CustomerImport, Directory]
- name: Email
  tags: [Announcement, Notification, NewOrderRecipient, Suppression, SesNotification]
- name: Reports
  tags: [Today, SalesReport, VatReport, Statement, PaymentDifference, DuplicatePayment]
- name: Invoices
  tags: [Invoice, OrderInvoice]
- name: Shop settings
  tags: [Shop, Settings, ShopPicture, Opening, Holiday, Staff]
- name: API keys and webhooks
  tags: [ApiKey, WebhookEndpoint, WebhookReceiver]
- name: Operations
  tags: [Saga, OrderDiagnostics, DeadLetters, ShopAudit, Finding, Databases, Backup, Alert]
