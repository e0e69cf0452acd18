# The tasks by which /docs groups the operations, each with the tags of its controllers. This list
# becomes x-tagGroups of the OpenAPI document. The tags cannot be the tasks themselves, because
# generated clients name their classes after them (ADR 101).
- name: Find and describe wines
  tags: [Product, PriceChange, Term, Photo, OwnTerm, RestockSubscription, Unsubscribe, SkuLookup]
- name: Place and follow an order
  tags: [Order, Timeline, Address, ChangedOrder, StaffAction]
- name: Pay an order
  tags: [Payment, OrderWays, DirectPayment, PaymentExtension, MoneyEntry, BankStatement, BankTransfer, Reinstatement, PaymentNotification]
- name: Pack, ship and hand over
  tags: [Fulfilment, ShipmentImport]
- name: Cancel, return and refund
  tags: [Cancellation, Quote, Refund, Withdrawal, Replacement, OpenRefund, Dispute]
- name: Take part in a sale event
  tags: [Entry, Wish, ReleaseReminder]
- name: Plan and run a sale event
  tags: [Event, Story, EventReport, CallOff, Review, RelatedEntry]
- name: Run an allocation
  tags: [Allocation, List]
- name: Issue and claim coupons
  tags: [Campaign, CampaignReport, Claim, OwnCoupon, GiveBack]
- name: Log in
  tags: [Auth, Session, Provider, Passkey, ResetPassword, ClaimAccount, Key]
- name: Sign up and manage an account
  tags: [Member, SecondFactor, Identification, Advertising]
- name: Keep the inventory
  tags: [Stock, StockUpdate, Shortage, Replenishment, Delivery]
- name: Import wines
  tags: [Import, ImportDraft, ImportPhoto, ProductFile]
- name: Look after customers
  tags: [Customer, CustomerDirectory, CustomerOrder, CustomerClaims, CustomerRecord, CustomerGroup, GroupInvitation, CustomerImport, Directory]
- name: Send and trace mails
  tags: [Announcement, Notification, NewOrderRecipient, Suppression, SesNotification]
- name: Report sales and payments
  tags: [Today, SalesReport, VatReport, Statement, PaymentDifference, SecondPayment]
- name: Issue invoices
  tags: [Invoice, OrderInvoice]
- name: Set up the shop
  tags: [Shop, Settings, ShopPicture, Opening, Closure, Staff]
- name: Connect a program
  tags: [ApiKey, WebhookEndpoint, WebhookReceiver]
- name: Operate the system
  tags: [Saga, DeadLetters, ShopAudit, Finding, Databases]
