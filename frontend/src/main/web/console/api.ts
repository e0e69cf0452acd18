/** The console's names for the schemas of `docs/reference/openapi.yaml`. */

import type { Api } from "../common/api";

export type Database = Api["DatabaseState"];

export type Saga = Api["SagaView"];
export type SagaState = Saga["state"];
export type LogEntry = Api["LogView"];
export type Preview = Api["PreviewView"];
export type SagaAction = Preview["action"];
export type Summary = Api["SagaSummary"];
export type Outcome = Exclude<keyof Api["Minute"], "at">;

export type SaleItem = Api["SaleItem"];
export type ReviewGroup = Api["ReviewGroup"];
export type Today = Api["Today"];
export type FoundCustomer = Api["FoundCustomer"];
export type Participation = Api["Participation"];
export type Attempt = Api["Attempt"];

export type DeadLetter = Api["DeadLetterView"];

export type Finding = Api["Finding"];
export type OfferedRepairs = Api["OfferedRepairs"];
export type Email = Api["EmailSummary"];
export type EmailStatus = Email["status"];

export type PaymentDifference = Api["Listed"];
export type OpenRefund = Api["Refund"];
export type Dispute = Api["OfOrder"];

export type Stock = Api["StockView"];

export type Allocation = Api["AllocationView"];
export type AllocationItem = Api["AllocationItem"];
export type Announcement = Api["AnnouncementView"];
export type AnnouncementDraft = Api["AnnouncementDraft"];
export type ListedShare = Api["ListedShare"];
export type CheckedRow = Api["CheckedRow"];

export type PoolAudit = Api["AuditView"];
