// Generated from docs/reference/openapi.yaml: npm run --prefix frontend schemas
export interface paths {
    "/.well-known/jwks.json": {
        get: operations["keyListPublicKeys"];
    };
    "/api/addresses": {
        get: operations["addressRecent"];
    };
    "/api/addresses/quotes": {
        post: operations["addressQuote"];
    };
    "/api/addresses/rules": {
        get: operations["addressRules"];
    };
    "/api/addresses/searches": {
        post: operations["addressFind"];
    };
    "/api/addresses/{id}": {
        delete: operations["addressRemove"];
    };
    "/api/alerts": {
        get: operations["alertList"];
    };
    "/api/allocations": {
        get: operations["allocationList"];
    };
    "/api/allocations/me": {
        get: operations["allocationListMine"];
    };
    "/api/allocations/{id}": {
        get: operations["allocationFind"];
    };
    "/api/allocations/{id}/leftover": {
        put: operations["allocationChoose"];
    };
    "/api/allocations/{id}/story": {
        get: operations["storyFindForAllocation"];
    };
    "/api/announcements": {
        get: operations["announcementList"];
        post: operations["announcementCreate"];
    };
    "/api/announcements/{id}": {
        get: operations["announcementFind"];
        put: operations["announcementReplace"];
        delete: operations["announcementDelete"];
    };
    "/api/announcements/{id}/email": {
        get: operations["announcementEmail"];
    };
    "/api/announcements/{id}/estimate": {
        get: operations["announcementEstimate"];
    };
    "/api/announcements/{id}/preview": {
        get: operations["announcementPreview"];
    };
    "/api/announcements/{id}/sending": {
        put: operations["announcementSend"];
        delete: operations["announcementStop"];
    };
    "/api/announcements/{id}/tests": {
        post: operations["announcementTest"];
    };
    "/api/audit": {
        get: operations["shopAuditAudit"];
    };
    "/api/audit/findings": {
        get: operations["findingList"];
    };
    "/api/audit/findings/{id}/acknowledgement": {
        post: operations["findingAcknowledge"];
    };
    "/api/audit/findings/{id}/repairs": {
        get: operations["findingPreview"];
        post: operations["findingRepair"];
    };
    "/api/audit/latest": {
        get: operations["shopAuditLatest"];
    };
    "/api/audit/runs": {
        post: operations["shopAuditStart"];
    };
    "/api/auth/account-claims": {
        put: operations["claimAccountClaimAccount"];
        post: operations["claimAccountRequestClaimLink"];
    };
    "/api/auth/account-claims/previews": {
        post: operations["claimAccountPreviewClaim"];
    };
    "/api/auth/login": {
        post: operations["authLogin"];
    };
    "/api/auth/login-links": {
        post: operations["sessionRequestLoginLink"];
    };
    "/api/auth/logout": {
        post: operations["authLogout"];
    };
    "/api/auth/password-resets": {
        put: operations["resetPasswordReset"];
        post: operations["resetPasswordRequest"];
    };
    "/api/auth/refresh": {
        post: operations["authRefresh"];
    };
    "/api/auth/subscriptions": {
        put: operations["marketingConfirmSubscription"];
        post: operations["marketingRequestSubscription"];
    };
    "/api/bank-statements": {
        post: operations["bankStatementUpload"];
    };
    "/api/bank-statements/columns": {
        post: operations["bankStatementColumns"];
    };
    "/api/bank-statements/questions": {
        post: operations["bankStatementQuestions"];
    };
    "/api/bank-transfers": {
        get: operations["bankTransferList"];
    };
    "/api/bank-transfers/confirmations": {
        post: operations["bankTransferConfirm"];
    };
    "/api/bank-transfers/dismissals": {
        post: operations["bankTransferDismiss"];
    };
    "/api/bank-transfers/{id}/assignment": {
        post: operations["bankTransferAssign"];
    };
    "/api/bank-transfers/{id}/dismissal": {
        delete: operations["bankTransferReopen"];
    };
    "/api/billing-addresses/latest": {
        get: operations["orderInvoiceLatestBillingAddress"];
    };
    "/api/carriers": {
        get: operations["fulfilmentListCarriers"];
    };
    "/api/checkout": {
        get: operations["orderPaymentMethodsCheckoutOptions"];
    };
    "/api/coupon-campaigns": {
        get: operations["campaignList"];
        post: operations["campaignCreate"];
    };
    "/api/coupon-campaigns/receipt-keys": {
        get: operations["campaignReportReceiptKeys"];
    };
    "/api/coupon-campaigns/{campaignId}": {
        get: operations["campaignFind"];
    };
    "/api/coupon-campaigns/{campaignId}/admissions": {
        get: operations["campaignReportAdmissions"];
    };
    "/api/coupon-campaigns/{campaignId}/audit": {
        get: operations["campaignReportAudit"];
    };
    "/api/coupon-campaigns/{campaignId}/claims": {
        post: operations["claimClaim"];
    };
    "/api/coupon-campaigns/{campaignId}/claims/me": {
        get: operations["claimFindMine"];
        delete: operations["claimLeave"];
    };
    "/api/coupon-campaigns/{campaignId}/claims/me/receipt": {
        get: operations["claimReceipt"];
    };
    "/api/coupon-campaigns/{campaignId}/close": {
        post: operations["campaignClose"];
    };
    "/api/coupon-campaigns/{campaignId}/issues": {
        post: operations["campaignIssue"];
    };
    "/api/coupon-campaigns/{campaignId}/resume": {
        post: operations["campaignResume"];
    };
    "/api/coupon-campaigns/{campaignId}/statistics": {
        get: operations["campaignReportStatistics"];
    };
    "/api/coupons": {
        get: operations["ownCouponList"];
    };
    "/api/coupons/{code}": {
        delete: operations["couponReturnCreate"];
    };
    "/api/customer-groups": {
        get: operations["customerGroupCustomerGroups"];
        post: operations["customerGroupCreateGroup"];
    };
    "/api/customer-groups/{id}": {
        put: operations["customerGroupRenameGroup"];
        delete: operations["customerGroupDeleteGroup"];
    };
    "/api/customer-groups/{id}/claim-links": {
        post: operations["groupInvitationInviteGroup"];
    };
    "/api/customer-groups/{id}/members": {
        get: operations["customerGroupGroupMembers"];
        post: operations["customerGroupChangeGroupMembers"];
    };
    "/api/customers": {
        get: operations["customerSearch"];
    };
    "/api/customers/directory": {
        get: operations["customerDirectoryCustomerDirectory"];
    };
    "/api/customers/{id}/claims": {
        get: operations["customerClaimsList"];
    };
    "/api/customers/{id}/contact": {
        get: operations["customerContact"];
    };
    "/api/customers/{id}/order-quotes": {
        post: operations["customerOrderQuoteOrder"];
    };
    "/api/customers/{id}/orders": {
        get: operations["customerOrderList"];
        post: operations["customerOrderPlace"];
    };
    "/api/customers/{id}/participations": {
        get: operations["customerListParticipations"];
    };
    "/api/customers/{id}/release-reminders": {
        get: operations["releaseReminderListOfCustomer"];
    };
    "/api/customers/{id}/restock-subscriptions": {
        get: operations["restockSubscriptionListOfCustomer"];
    };
    "/api/customers/{id}/spending": {
        get: operations["customerDirectoryCustomerSpending"];
    };
    "/api/customers/{id}/unpaid-limit": {
        get: operations["customerFind"];
        put: operations["customerRaise"];
        delete: operations["customerReset"];
    };
    "/api/databases": {
        get: operations["databasesList"];
    };
    "/api/databases/backup": {
        get: operations["backupStatus"];
    };
    "/api/databases/{service}/data-losses/{id}/resolution": {
        post: operations["databasesResolve"];
    };
    "/api/dead-letters": {
        get: operations["deadLettersSearch"];
    };
    "/api/dead-letters/{id}/discard": {
        post: operations["deadLettersDiscard"];
    };
    "/api/dead-letters/{id}/redrive": {
        post: operations["deadLettersRedrive"];
    };
    "/api/discount-codes": {
        get: operations["discountCodeList"];
        post: operations["discountCodeCreate"];
    };
    "/api/discount-codes/quotes": {
        post: operations["discountCodeQuote"];
    };
    "/api/discount-codes/{id}/close": {
        post: operations["discountCodeClose"];
    };
    "/api/discount-codes/{id}/limits": {
        put: operations["discountCodeUpdateLimits"];
    };
    "/api/discount-rules": {
        get: operations["discountRuleList"];
        post: operations["discountRuleAdd"];
    };
    "/api/discount-rules/{id}": {
        put: operations["discountRuleReplace"];
        delete: operations["discountRuleDelete"];
    };
    "/api/fulfilment": {
        get: operations["fulfilmentListOptions"];
    };
    "/api/guest-orders": {
        get: operations["orderList_1"];
    };
    "/api/guest-orders/{id}": {
        delete: operations["orderDecline"];
    };
    "/api/guest-orders/{id}/claim": {
        post: operations["orderClaim"];
    };
    "/api/holiday": {
        get: operations["holidayFind"];
        put: operations["holidaySet"];
        delete: operations["holidayRemove"];
    };
    "/api/invoices": {
        get: operations["invoiceList"];
    };
    "/api/invoices/archive": {
        get: operations["invoiceArchive"];
    };
    "/api/invoices/status": {
        get: operations["invoiceStatus"];
    };
    "/api/invoices/{id}": {
        get: operations["invoiceFind"];
    };
    "/api/invoices/{id}/pdf": {
        get: operations["invoiceDownload"];
    };
    "/api/keys": {
        get: operations["apiKeyList"];
        post: operations["apiKeyCreate"];
    };
    "/api/keys/{id}": {
        delete: operations["apiKeyRevoke"];
    };
    "/api/keys/{id}/adoption": {
        post: operations["apiKeyAdopt"];
    };
    "/api/login-providers": {
        get: operations["providerLoginProviders"];
    };
    "/api/marketing/unsubscribe": {
        get: operations["marketingShowUnsubscribePage"];
        post: operations["marketingEndMarketing"];
    };
    "/api/mixed-cases": {
        get: operations["mixedCaseList"];
        post: operations["mixedCaseAdd"];
    };
    "/api/mixed-cases/all": {
        get: operations["mixedCaseAll"];
    };
    "/api/mixed-cases/{id}": {
        get: operations["mixedCaseFind"];
        put: operations["mixedCaseReplace"];
    };
    "/api/notifications": {
        get: operations["notificationList"];
    };
    "/api/notifications/mine": {
        get: operations["notificationListMine"];
    };
    "/api/notifications/new-order-recipients": {
        get: operations["newOrderRecipientFind"];
        put: operations["newOrderRecipientReplace"];
    };
    "/api/notifications/suppressions": {
        get: operations["suppressionList"];
    };
    "/api/notifications/suppressions/{id}/lift": {
        post: operations["suppressionLift"];
    };
    "/api/notifications/{id}/resend": {
        post: operations["notificationResend"];
    };
    "/api/notifications/{id}/text": {
        get: operations["notificationText"];
    };
    "/api/offline-payments": {
        get: operations["moneyEntryList"];
    };
    "/api/opening": {
        get: operations["openingChecklist"];
    };
    "/api/opening/email": {
        get: operations["openingLastEmail"];
        post: operations["openingSendEmail"];
    };
    "/api/opening/identification": {
        get: operations["openingProbeIdentification"];
    };
    "/api/opening/payments": {
        get: operations["openingTestProvider"];
    };
    "/api/orders": {
        get: operations["orderList"];
        post: operations["orderPlace"];
    };
    "/api/orders/changes": {
        get: operations["changedOrderChanges"];
    };
    "/api/orders/limit-checks": {
        post: operations["orderCheckLimits"];
    };
    "/api/orders/packing-list": {
        post: operations["fulfilmentCreatePackingList"];
    };
    "/api/orders/pending": {
        get: operations["orderDiagnosticsPending"];
    };
    "/api/orders/saved-choices": {
        get: operations["orderFindSavedChoices"];
    };
    "/api/orders/{id}": {
        get: operations["orderFind"];
    };
    "/api/orders/{id}/actions": {
        get: operations["staffActionList_1"];
    };
    "/api/orders/{id}/addition-quotes": {
        post: operations["customerOrderQuoteAddition"];
    };
    "/api/orders/{id}/additions": {
        post: operations["customerOrderAddWines"];
    };
    "/api/orders/{id}/address": {
        put: operations["fulfilmentChangeAddress"];
    };
    "/api/orders/{id}/billing-address": {
        put: operations["orderInvoicePutBillingAddress"];
    };
    "/api/orders/{id}/box": {
        get: operations["fulfilmentFind"];
        put: operations["fulfilmentAdd"];
    };
    "/api/orders/{id}/cancellation": {
        post: operations["cancellationCancel"];
    };
    "/api/orders/{id}/cellar-claim": {
        post: operations["fulfilmentClaim"];
    };
    "/api/orders/{id}/checkout": {
        get: operations["orderFindCheckout"];
    };
    "/api/orders/{id}/clearance": {
        post: operations["reviewClear"];
    };
    "/api/orders/{id}/collection": {
        post: operations["fulfilmentCollect"];
    };
    "/api/orders/{id}/deadline": {
        put: operations["paymentExtensionMoveDeadline"];
    };
    "/api/orders/{id}/default-buyer": {
        get: operations["orderInvoiceDefaultBuyer"];
    };
    "/api/orders/{id}/delivery": {
        post: operations["fulfilmentDeliver"];
        delete: operations["fulfilmentWithdrawDelivery"];
    };
    "/api/orders/{id}/delivery-method": {
        put: operations["fulfilmentSwitchMethod"];
    };
    "/api/orders/{id}/fulfilment": {
        put: operations["fulfilmentChoose"];
    };
    "/api/orders/{id}/invoices": {
        get: operations["orderInvoiceFind"];
    };
    "/api/orders/{id}/money-entries": {
        post: operations["moneyEntryRecord"];
    };
    "/api/orders/{id}/money-entries/{entryId}": {
        delete: operations["moneyEntryWithdraw"];
    };
    "/api/orders/{id}/notes": {
        get: operations["staffActionList"];
        post: operations["staffActionAdd"];
    };
    "/api/orders/{id}/packing": {
        post: operations["fulfilmentPack"];
        delete: operations["fulfilmentUnpack"];
    };
    "/api/orders/{id}/packing-slip": {
        post: operations["fulfilmentSendToCellar"];
    };
    "/api/orders/{id}/payment": {
        get: operations["paymentFind"];
        post: operations["paymentPay"];
    };
    "/api/orders/{id}/payment-extensions": {
        post: operations["paymentExtensionExtend"];
    };
    "/api/orders/{id}/payment-method": {
        put: operations["offlinePaymentChoose"];
    };
    "/api/orders/{id}/payment-methods": {
        get: operations["orderPaymentMethodsList"];
    };
    "/api/orders/{id}/payment-sessions": {
        post: operations["paymentStart"];
    };
    "/api/orders/{id}/postponement": {
        put: operations["fulfilmentPostpone"];
        delete: operations["fulfilmentEndPostponement"];
    };
    "/api/orders/{id}/quotes": {
        post: operations["quoteQuote"];
    };
    "/api/orders/{id}/readiness": {
        post: operations["fulfilmentReady"];
        delete: operations["fulfilmentWithdrawReadiness"];
    };
    "/api/orders/{id}/record": {
        get: operations["orderFind_1"];
    };
    "/api/orders/{id}/refunds": {
        get: operations["refundList"];
        post: operations["refundRefund"];
    };
    "/api/orders/{id}/reinstatement": {
        post: operations["reinstatementReinstate"];
    };
    "/api/orders/{id}/replacements": {
        get: operations["replacementList"];
        post: operations["replacementPlace"];
    };
    "/api/orders/{id}/returns": {
        post: operations["returnRequest"];
    };
    "/api/orders/{id}/reversal-hold": {
        delete: operations["moneyEntryReleaseReversalHold"];
    };
    "/api/orders/{id}/shipment": {
        post: operations["fulfilmentShip"];
        delete: operations["fulfilmentWithdraw"];
    };
    "/api/orders/{id}/timeline": {
        get: operations["timelineFind"];
    };
    "/api/orders/{id}/trace": {
        get: operations["orderDiagnosticsTrace"];
    };
    "/api/orders/{id}/withdrawals": {
        get: operations["withdrawalListForOrder"];
        post: operations["withdrawalRequest"];
    };
    "/api/orders/{id}/withdrawals/all": {
        post: operations["withdrawalRequestAll"];
    };
    "/api/payments/differences": {
        get: operations["paymentDifferenceList"];
    };
    "/api/payments/disputes": {
        get: operations["disputeList"];
    };
    "/api/payments/disputes/{orderId}/decision": {
        post: operations["disputeDecide"];
    };
    "/api/payments/duplicate-payments": {
        get: operations["duplicatePaymentList"];
    };
    "/api/payments/notifications": {
        post: operations["paymentNotificationReceive"];
    };
    "/api/payments/refunds": {
        get: operations["openRefundList"];
    };
    "/api/payments/refunds/{id}/retry": {
        post: operations["openRefundRetry"];
    };
    "/api/payments/refunds/{id}/settlement": {
        post: operations["openRefundSettle"];
    };
    "/api/payments/statement": {
        get: operations["statementFind"];
    };
    "/api/pickups": {
        get: operations["fulfilmentFindByPickupCode"];
    };
    "/api/price-changes": {
        get: operations["priceChangeList"];
        post: operations["priceChangePreview"];
    };
    "/api/price-changes/{id}": {
        get: operations["priceChangeFind"];
    };
    "/api/price-changes/{id}/application": {
        post: operations["priceChangeApply"];
    };
    "/api/price-changes/{id}/lines": {
        get: operations["priceChangeListLines"];
    };
    "/api/price-changes/{id}/reversal": {
        post: operations["priceChangeUndo"];
    };
    "/api/price-quotes": {
        post: operations["priceQuoteQuote"];
    };
    "/api/products": {
        get: operations["productSearch"];
        post: operations["productAdd"];
        patch: operations["productChangeInBulk"];
    };
    "/api/products/countries": {
        get: operations["termCountries"];
    };
    "/api/products/facets": {
        get: operations["termFacet"];
    };
    "/api/products/food-information/missing": {
        get: operations["productListMissing"];
    };
    "/api/products/imports": {
        post: operations["productFileUpload"];
    };
    "/api/products/imports/columns": {
        post: operations["importColumns"];
    };
    "/api/products/imports/drafts": {
        get: operations["importDraftList"];
    };
    "/api/products/imports/drafts/completion": {
        post: operations["importDraftComplete"];
    };
    "/api/products/imports/drafts/deletion": {
        post: operations["importDraftDiscard"];
    };
    "/api/products/imports/jobs": {
        get: operations["importList"];
        post: operations["importStart"];
    };
    "/api/products/imports/jobs/{id}": {
        get: operations["importFind"];
    };
    "/api/products/imports/jobs/{id}/cancellation": {
        post: operations["importCancel"];
    };
    "/api/products/imports/jobs/{id}/kept-wines": {
        get: operations["importListRetained"];
    };
    "/api/products/imports/jobs/{id}/photos": {
        get: operations["importPhotoProgress"];
    };
    "/api/products/imports/jobs/{id}/publication": {
        post: operations["importPublish"];
    };
    "/api/products/imports/jobs/{id}/remarks": {
        get: operations["importListRemarks"];
    };
    "/api/products/imports/jobs/{id}/reversal": {
        post: operations["importUndo"];
    };
    "/api/products/imports/preview": {
        post: operations["importPreview"];
    };
    "/api/products/shortages": {
        get: operations["shortageList"];
    };
    "/api/products/sku-lookups": {
        post: operations["skuLookupSkus"];
    };
    "/api/products/stock-updates": {
        post: operations["stockUpdateLines"];
    };
    "/api/products/stock-updates/files": {
        post: operations["stockUpdateFile"];
    };
    "/api/products/stock-updates/files/columns": {
        post: operations["stockUpdateColumns"];
    };
    "/api/products/stock/unclaimed": {
        get: operations["productUnclaimed"];
    };
    "/api/products/suggestions": {
        get: operations["termSuggestions"];
    };
    "/api/products/terms": {
        get: operations["termList"];
    };
    "/api/products/terms/missing": {
        get: operations["ownTermMissing"];
    };
    "/api/products/terms/own": {
        get: operations["ownTermList"];
        put: operations["ownTermSave"];
    };
    "/api/products/terms/own/{id}": {
        delete: operations["ownTermDelete"];
    };
    "/api/products/{id}": {
        get: operations["productFind"];
        delete: operations["productDelete"];
        patch: operations["productChange"];
    };
    "/api/products/{id}/corrections": {
        post: operations["stockCorrect"];
    };
    "/api/products/{id}/discounts": {
        get: operations["priceQuoteDiscounts"];
    };
    "/api/products/{id}/movements": {
        get: operations["stockMovements"];
    };
    "/api/products/{id}/photo": {
        put: operations["photoReplace"];
        delete: operations["photoRemove"];
    };
    "/api/products/{id}/photo/{hash}": {
        get: operations["photoFind"];
        delete: operations["photoRemoveByHash"];
    };
    "/api/products/{id}/photo/{hash}/first": {
        post: operations["photoPutFirst"];
    };
    "/api/products/{id}/photos": {
        post: operations["photoAdd"];
    };
    "/api/products/{id}/receipts": {
        post: operations["stockReceive"];
    };
    "/api/products/{id}/restock-subscription": {
        get: operations["restockSubscriptionFind"];
        put: operations["restockSubscriptionSubscribe"];
        delete: operations["restockSubscriptionUnsubscribe"];
    };
    "/api/products/{id}/stock": {
        get: operations["stockStock"];
    };
    "/api/release-reminders": {
        get: operations["releaseReminderList"];
    };
    "/api/replenishments": {
        get: operations["replenishmentList"];
    };
    "/api/reports/sales": {
        get: operations["salesReportSales"];
    };
    "/api/reports/vat": {
        get: operations["vatReportVat"];
    };
    "/api/restock-subscriptions": {
        get: operations["restockSubscriptionList"];
    };
    "/api/restock-subscriptions/unsubscribe": {
        get: operations["unsubscribeShowConfirmation"];
        post: operations["unsubscribeUnsubscribe"];
    };
    "/api/returns": {
        get: operations["returnList"];
    };
    "/api/returns/{id}/cancellation": {
        post: operations["returnCancel"];
    };
    "/api/returns/{id}/receipt": {
        post: operations["returnReceive"];
    };
    "/api/returns/{id}/receipt/preview": {
        post: operations["returnPreview"];
    };
    "/api/returns/{id}/rejection": {
        post: operations["returnReject"];
    };
    "/api/sagas": {
        get: operations["sagaSearch"];
    };
    "/api/sagas/summary": {
        get: operations["sagaSummary"];
    };
    "/api/sagas/{orderId}": {
        get: operations["sagaFind"];
    };
    "/api/sagas/{orderId}/cancel": {
        post: operations["sagaCancel"];
    };
    "/api/sagas/{orderId}/pause": {
        post: operations["sagaPause"];
    };
    "/api/sagas/{orderId}/preview": {
        get: operations["sagaPreview"];
    };
    "/api/sagas/{orderId}/resume": {
        post: operations["sagaResume"];
    };
    "/api/sagas/{orderId}/retry": {
        post: operations["sagaRetry"];
    };
    "/api/sales": {
        get: operations["saleList"];
        post: operations["saleCreate"];
    };
    "/api/sales/receipt-keys": {
        get: operations["releaseReportReceiptKeys"];
    };
    "/api/sales/waitlists/me": {
        get: operations["entryListWaitlists"];
    };
    "/api/sales/{id}": {
        get: operations["saleFind"];
        delete: operations["saleDelete"];
        patch: operations["saleChange"];
    };
    "/api/sales/{id}/admissions": {
        get: operations["releaseReportAdmissions"];
    };
    "/api/sales/{id}/allocation-requests": {
        get: operations["allocationRequestList"];
    };
    "/api/sales/{id}/allocation-requests/me": {
        get: operations["allocationRequestFindMine"];
        put: operations["allocationRequestSave"];
        delete: operations["allocationRequestWithdraw"];
    };
    "/api/sales/{id}/allocation-requests/{allocationRequestId}/grant": {
        post: operations["allocationRequestGrant"];
    };
    "/api/sales/{id}/allocations": {
        get: operations["listDownload"];
        put: operations["listReplace"];
    };
    "/api/sales/{id}/allocations/columns": {
        post: operations["listColumns"];
    };
    "/api/sales/{id}/allocations/grants": {
        post: operations["listGrantManually"];
    };
    "/api/sales/{id}/allocations/log": {
        get: operations["listLog"];
    };
    "/api/sales/{id}/allocations/preview": {
        post: operations["listPreview"];
    };
    "/api/sales/{id}/allocations/suggestion": {
        get: operations["listSuggest"];
    };
    "/api/sales/{id}/audit": {
        get: operations["releaseReportAudit"];
    };
    "/api/sales/{id}/cancellation": {
        get: operations["saleCancellationProgress"];
        post: operations["saleCancellationCreate"];
    };
    "/api/sales/{id}/close": {
        post: operations["saleClose"];
    };
    "/api/sales/{id}/entries": {
        get: operations["releaseReportEntries"];
        post: operations["entryEnter"];
    };
    "/api/sales/{id}/entries/me": {
        get: operations["entryFindMine"];
        delete: operations["entryLeave"];
    };
    "/api/sales/{id}/exclusions/{customerId}": {
        put: operations["saleExclude"];
        delete: operations["saleReadmit"];
    };
    "/api/sales/{id}/grants/me": {
        get: operations["allocationRequestListMine"];
    };
    "/api/sales/{id}/grants/totals": {
        get: operations["allocationRequestTotals"];
    };
    "/api/sales/{id}/holders": {
        get: operations["releaseReportHolders"];
    };
    "/api/sales/{id}/lots": {
        get: operations["releaseReportLots"];
    };
    "/api/sales/{id}/lots/me": {
        get: operations["releaseReportLotReceipt"];
    };
    "/api/sales/{id}/open": {
        post: operations["saleOpen"];
    };
    "/api/sales/{id}/outcomes": {
        get: operations["releaseReportOutcomes"];
    };
    "/api/sales/{id}/pause": {
        post: operations["salePause"];
    };
    "/api/sales/{id}/related-entries": {
        get: operations["relatedEntryList"];
    };
    "/api/sales/{id}/reminder": {
        put: operations["releaseReminderRequest"];
        delete: operations["releaseReminderCancel"];
    };
    "/api/sales/{id}/resume": {
        post: operations["saleResume"];
    };
    "/api/sales/{id}/reviews": {
        get: operations["reviewGroups"];
    };
    "/api/sales/{id}/statistics": {
        get: operations["releaseReportStatistics"];
    };
    "/api/sales/{id}/story": {
        get: operations["storyFindForRelease"];
        put: operations["storyReplace"];
    };
    "/api/sales/{id}/winners": {
        get: operations["releaseReportWinners"];
    };
    "/api/sales/{id}/write-offs": {
        post: operations["saleWriteOff"];
    };
    "/api/ses/notifications": {
        post: operations["sesNotificationReceive"];
    };
    "/api/session": {
        post: operations["sessionLogin"];
        delete: operations["sessionLogout"];
    };
    "/api/session/guest": {
        post: operations["sessionSignUpAsGuest"];
    };
    "/api/session/link": {
        post: operations["providerLinkProvider"];
    };
    "/api/session/login-link": {
        post: operations["sessionLogInWithLink"];
    };
    "/api/session/passkey": {
        post: operations["passkeyLogin"];
    };
    "/api/session/passkey/challenge": {
        post: operations["passkeyBeginLogin"];
    };
    "/api/session/providers/{id}": {
        post: operations["providerBeginAtProvider"];
    };
    "/api/session/providers/{id}/code": {
        post: operations["providerReturnFromProvider"];
    };
    "/api/session/refresh": {
        post: operations["sessionRefresh"];
    };
    "/api/session/sign-up": {
        post: operations["providerSignUpWithProvider"];
    };
    "/api/settings": {
        get: operations["settingsFind"];
    };
    "/api/settings/age": {
        put: operations["settingsSaveAge"];
    };
    "/api/settings/branding": {
        put: operations["settingsSaveBranding"];
    };
    "/api/settings/changes": {
        get: operations["settingsChanges"];
    };
    "/api/settings/content": {
        put: operations["settingsPublishContent"];
    };
    "/api/settings/currency-preview": {
        get: operations["settingsPreviewCurrency"];
    };
    "/api/settings/delivery": {
        put: operations["settingsSaveDelivery"];
    };
    "/api/settings/delivery/previews": {
        post: operations["settingsPreviewZones"];
    };
    "/api/settings/invoices": {
        put: operations["settingsSaveInvoices"];
    };
    "/api/settings/languages": {
        put: operations["settingsSaveLanguages"];
    };
    "/api/settings/limits": {
        put: operations["settingsSaveLimits"];
    };
    "/api/settings/merchant": {
        put: operations["settingsSaveMerchant"];
    };
    "/api/settings/notices": {
        put: operations["settingsPublishNotices"];
    };
    "/api/settings/opening": {
        put: operations["settingsSaveOpening"];
    };
    "/api/settings/payment-methods": {
        put: operations["settingsSavePaymentMethods"];
    };
    "/api/settings/pickup": {
        put: operations["settingsSavePickup"];
    };
    "/api/settings/pictures": {
        post: operations["shopPictureUpload"];
    };
    "/api/settings/privacy": {
        put: operations["settingsPublishPrivacy"];
    };
    "/api/settings/region": {
        put: operations["settingsSaveRegion"];
    };
    "/api/settings/terms": {
        put: operations["settingsPublishTerms"];
    };
    "/api/settings/times-to-pay": {
        put: operations["settingsSaveTimesToPay"];
    };
    "/api/settings/vat": {
        put: operations["settingsSaveVat"];
    };
    "/api/shipments/imports": {
        post: operations["shipmentImportImportFile"];
    };
    "/api/shipments/imports/columns": {
        post: operations["shipmentImportColumns"];
    };
    "/api/shop": {
        get: operations["shopSeller"];
    };
    "/api/shop/delivery": {
        get: operations["shopDeliveryRates"];
    };
    "/api/shop/pages/{slug}": {
        get: operations["shopPage"];
    };
    "/api/shop/pictures/{name}": {
        get: operations["shopPicture"];
    };
    "/api/shop/privacy": {
        get: operations["shopPrivacy"];
    };
    "/api/shop/terms": {
        get: operations["shopTerms"];
    };
    "/api/staff": {
        get: operations["staffList"];
        post: operations["staffInvite"];
    };
    "/api/staff/acceptances": {
        post: operations["staffAccept"];
    };
    "/api/staff/changes": {
        get: operations["staffChanges"];
    };
    "/api/staff/{id}": {
        delete: operations["staffRemove"];
    };
    "/api/staff/{id}/two-factor": {
        delete: operations["twoFactorReset"];
    };
    "/api/stores": {
        get: operations["fulfilmentListStores"];
    };
    "/api/supplier/deliveries": {
        post: operations["deliveryDeliver"];
    };
    "/api/today": {
        get: operations["todayFind"];
    };
    "/api/uptime": {
        get: operations["alertUptime"];
    };
    "/api/users": {
        get: operations["userFind"];
        post: operations["userSignUp"];
    };
    "/api/users/confirmations": {
        post: operations["userConfirmEmail"];
    };
    "/api/users/directory/entries": {
        post: operations["directoryDirectoryEntries"];
    };
    "/api/users/directory/ids": {
        get: operations["directoryMatchingUsers"];
    };
    "/api/users/imports": {
        post: operations["customerImportImportCustomers"];
    };
    "/api/users/imports/columns": {
        post: operations["customerImportCustomerColumns"];
    };
    "/api/users/lookups": {
        post: operations["userLookUp"];
    };
    "/api/users/me": {
        get: operations["userProfile"];
        delete: operations["userDelete"];
        patch: operations["userUpdate"];
    };
    "/api/users/me/confirmations": {
        post: operations["userResendConfirmation"];
    };
    "/api/users/me/email": {
        post: operations["userChangeEmail"];
    };
    "/api/users/me/identification": {
        get: operations["identificationWindow"];
        post: operations["identificationIdentify"];
    };
    "/api/users/me/imported-address": {
        delete: operations["customerRecordRemoveImportedAddress"];
    };
    "/api/users/me/logins": {
        get: operations["userLogins"];
    };
    "/api/users/me/logins/{id}": {
        delete: operations["userEndLogin"];
    };
    "/api/users/me/marketing": {
        put: operations["marketingDecideOnMarketing"];
    };
    "/api/users/me/passkeys": {
        get: operations["passkeyList"];
        post: operations["passkeyAdd"];
    };
    "/api/users/me/passkeys/challenge": {
        post: operations["passkeyBeginAdding"];
    };
    "/api/users/me/passkeys/{id}": {
        delete: operations["passkeyRemove"];
    };
    "/api/users/me/providers": {
        get: operations["providerProviderLinks"];
    };
    "/api/users/me/providers/{id}": {
        delete: operations["providerUnlinkProvider"];
    };
    "/api/users/me/record": {
        get: operations["customerRecordFindMine"];
    };
    "/api/users/me/two-factor": {
        get: operations["twoFactorState"];
        post: operations["twoFactorEnrol"];
        delete: operations["twoFactorRemove"];
    };
    "/api/users/me/two-factor/confirmation": {
        post: operations["twoFactorConfirm"];
    };
    "/api/users/search": {
        get: operations["userSearch"];
    };
    "/api/users/{id}": {
        get: operations["userFindById"];
        delete: operations["customerRecordDeleteUnclaimed"];
    };
    "/api/users/{id}/block": {
        put: operations["customerRecordBlock"];
        delete: operations["customerRecordUnblock"];
    };
    "/api/users/{id}/claim-links": {
        post: operations["customerRecordSendClaimLink"];
    };
    "/api/users/{id}/erasure": {
        post: operations["customerRecordErase"];
    };
    "/api/users/{id}/guest-email": {
        put: operations["userCorrect"];
    };
    "/api/users/{id}/logins": {
        get: operations["userLoginsOfCustomer"];
    };
    "/api/users/{id}/marketing-consent": {
        delete: operations["customerRecordWithdrawConsent"];
    };
    "/api/users/{id}/note": {
        put: operations["customerRecordChangeNote"];
    };
    "/api/users/{id}/passkeys": {
        get: operations["passkeyListOfCustomer"];
    };
    "/api/users/{id}/providers": {
        get: operations["providerProviderLinksOfCustomer"];
    };
    "/api/users/{id}/record": {
        get: operations["customerRecordFind"];
    };
    "/api/webhooks": {
        get: operations["webhookEndpointList"];
        post: operations["webhookEndpointAdd"];
    };
    "/api/webhooks/{id}": {
        get: operations["webhookEndpointFind"];
        put: operations["webhookEndpointChange"];
        delete: operations["webhookEndpointDelete"];
    };
    "/api/webhooks/{id}/confirmation": {
        post: operations["webhookEndpointConfirm"];
    };
    "/api/webhooks/{id}/deliveries": {
        get: operations["webhookEndpointDeliveries"];
    };
    "/api/webhooks/{id}/deliveries/{deliveryId}/resend": {
        post: operations["webhookEndpointResend"];
    };
    "/api/webhooks/{id}/resend": {
        post: operations["webhookEndpointResendMissing"];
    };
    "/api/webhooks/{id}/secret": {
        post: operations["webhookEndpointReplaceSecret"];
    };
    "/api/webhooks/{id}/tests": {
        post: operations["webhookEndpointTest"];
    };
    "/api/withdrawal-statements": {
        get: operations["withdrawalStatementList"];
        post: operations["withdrawalStatementSubmit"];
    };
    "/api/withdrawal-statements/{id}/acceptance": {
        post: operations["withdrawalStatementAccept"];
    };
    "/api/withdrawal-statements/{id}/closure": {
        post: operations["withdrawalStatementClose"];
    };
    "/api/withdrawals": {
        get: operations["withdrawalList"];
    };
    "/api/withdrawals/{id}": {
        delete: operations["withdrawalEnd"];
    };
    "/api/withdrawals/{id}/receipt": {
        post: operations["withdrawalReceive"];
    };
    "/api/withdrawals/{id}/rejection": {
        post: operations["withdrawalReject"];
    };
}
export interface webhooks {
    customer: {
        post: operations["receiveCustomerWebhook"];
    };
    invoice: {
        post: operations["receiveInvoiceWebhook"];
    };
    order: {
        post: operations["receiveOrderWebhook"];
    };
    payment: {
        post: operations["receivePaymentWebhook"];
    };
    refund: {
        post: operations["receiveRefundWebhook"];
    };
    sale: {
        post: operations["receiveSaleWebhook"];
    };
    stock: {
        post: operations["receiveStockWebhook"];
    };
    test: {
        post: operations["receiveTestWebhook"];
    };
}
export interface components {
    schemas: {
        AboutCustomer: {
            customerId: string;
        };
        AboutInvoice: {
            amount: number;
            corrects?: string;
            invoiceId: string;
            kind: "INVOICE" | "CREDIT_NOTE";
            number: string;
            orderId: string;
            orderNumber: string;
        };
        AboutMoney: {
            amount: number;
            orderId: string;
            orderNumber: string;
        };
        AboutOrder: {
            orderId: string;
            orderNumber: string;
            reason?: "STOCK_OUT" | "PROMO_CODE_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED" | "SOLD_AT_POS" | "AMOUNT_MISMATCH";
        };
        AboutTest: {
            webhookId: string;
        };
        Acceptance: {
            token: string;
        };
        Account: {
            consenting: boolean;
            email: string;
            groups: string[];
            id: string;
            name: string;
            note?: string;
            unclaimed: boolean;
        };
        AccountBlock: {
            at: string;
            by: string;
            reason: string;
        };
        AccountClaim: {
            locale?: "ko" | "en" | "de" | "fr";
            marketing?: boolean;
            name: string;
            password: string;
            token: string;
        };
        AccountDeletionRequest: {
            password: string;
        };
        AccountToClaim: {
            email: string;
            marketing: boolean;
            name: string;
        };
        AccountToLink: {
            email: string;
            password: string;
        };
        Acknowledgement: {
            at: string;
            by: string;
            reason: string;
        };
        Action: {
            at: string;
            by: string;
            error?: string;
            kind: "REDRIVE" | "DISCARD";
            reason?: string;
        };
        ActionView: {
            allowed: boolean;
            cause?: string;
            reason?: string;
        };
        Address: {
            country: string;
            line1: string;
            line2?: string;
            phone: string;
            postalCode: string;
            recipient: string;
            town?: string;
        };
        AddressChange: {
            address: components["schemas"]["NewAddress"];
            note?: string;
        };
        AddressQuery: {
            q: string;
        };
        AddressQuote: {
            country: string;
            postalCode: string;
            quote: components["schemas"]["DeliveryQuote"];
            subtotal: number;
        };
        AddressRules: {
            countries: string[];
            optionalPostalCode: string[];
            phoneRequired: boolean;
            searchIn?: string;
            withoutPostalCode: string[];
        };
        AgeForm: {
            adultCheck: "OFF" | "ORDER" | "ACCESS";
        };
        AgeRule: {
            adultCheck: "OFF" | "ORDER" | "ACCESS";
        };
        AgreedConditions: {
            deliveryCost: number;
            deliveryFreeFrom?: number;
            export?: boolean;
            vatPercent?: number;
            withdrawalDays: number;
        };
        AlertStatus: {
            alerts: components["schemas"]["FiringAlert"][];
            emailFailing: boolean;
            evaluatedAt?: string;
            stalled: boolean;
        };
        AllocationItem: {
            actions?: components["schemas"]["GrantActions"];
            available?: number;
            cancellationMessage?: string;
            leftover: components["schemas"]["Leftover"];
            price?: number;
            productId: string;
            quantity: number;
            status: "ALLOTTING" | "SHORT" | "SCHEDULED" | "OPEN" | "GRANTING" | "KEPT" | "RETURNING" | "CLOSED";
            totals?: components["schemas"]["AllocationTotals"];
        };
        AllocationRequestView: {
            actions: components["schemas"]["GrantActions"];
            customerId: string;
            granted?: number;
            id: string;
            orderId?: string;
            quantity: number;
            requestedAt: string;
            saleId: string;
        };
        AllocationTotals: {
            customers: number;
            free: number;
            granted: number;
            grantedManually: number;
            listed: number;
            paid: number;
            requested: number;
            taken: number;
        };
        AllocationView: {
            available?: number;
            endsAt: string;
            id: string;
            items?: components["schemas"]["AllocationItem"][];
            leftover: components["schemas"]["Leftover"];
            message?: string;
            minimumBottles?: number;
            name: string;
            paymentMethods?: components["schemas"]["OfferedMethod"][];
            price?: number;
            productId: string;
            quantity: number;
            startsAt: string;
            status: "ALLOTTING" | "SHORT" | "SCHEDULED" | "OPEN" | "GRANTING" | "KEPT" | "RETURNING" | "CLOSED";
            totals?: components["schemas"]["AllocationTotals"];
        };
        AnnouncementDraft: {
            groupId?: string;
            message: components["schemas"]["AnnouncementMessage"];
            productIds?: string[];
            saleId?: string;
            subject: components["schemas"]["AnnouncementSubject"];
        };
        AnnouncementEstimate: {
            lastAt: string;
            late: boolean;
            opensAt?: string;
            perSecond: number;
            recipients: number;
            seconds: number;
            skipped: number;
        };
        AnnouncementMessage: {
            en?: string;
            ko?: string;
        };
        AnnouncementSending: {
            sendAt?: string;
        };
        AnnouncementSubject: {
            en?: string;
            ko?: string;
        };
        AnnouncementView: {
            changedBy: string;
            groupId?: string;
            id: string;
            message: components["schemas"]["AnnouncementMessage"];
            productIds?: string[];
            recipients: number;
            saleId?: string;
            sendAt?: string;
            sent: number;
            status: "DRAFT" | "SCHEDULED" | "SENDING" | "SENT" | "STOPPED";
            stopReason?: "STAFF" | "NOTHING_TO_ANNOUNCE";
            subject: components["schemas"]["AnnouncementSubject"];
            waiting: number;
        };
        ApiKey: {
            adoptedBy?: string;
            createdAt: string;
            createdBy: string;
            expiresAt?: string;
            id: string;
            lastUsedAt?: string;
            name: string;
            orphanedAt?: string;
            revokedAt?: string;
            revokedBy?: string;
            roles: ("CUSTOMER" | "CELLAR" | "SUPPORT" | "ACCOUNTING" | "ADMIN")[];
            suspended: boolean;
        };
        Attempt: {
            at: string;
            lastSoldAt?: string;
            position?: number;
            result: "WAITLISTED" | "LEFT" | "NOT_SERVED" | "SOLD_OUT" | "ALREADY_ENTERED" | "INELIGIBLE" | "SALE_NOT_OPEN" | "SALE_CLOSED" | "LOT_ENTERED" | "LOT_WITHDRAWN" | "LOT_EXCLUDED";
        };
        AuditView: {
            database: components["schemas"]["Side"];
            drift: number;
            free: number;
            held: number;
            quantity: number;
            redis: components["schemas"]["Side"];
            sold: number;
            withdrawn: number;
        };
        BackupStatus: {
            archivedUntil?: string;
            diskUsedPercent?: number;
            lastBackupAt?: string;
            monitored: boolean;
            offSite?: "PRESENT" | "DECLINED" | "MISSING";
            stale: boolean;
        };
        BallotForm: {
            drawAt: string;
            entriesUntil: string;
            listClosesAt?: string;
            usesBeacon?: boolean;
            winsMax?: number;
        };
        BallotView: {
            beacon?: components["schemas"]["Round"];
            drawAt: string;
            entries: number;
            entriesUntil: string;
            exclusionsUntil: string;
            listClosedAt?: string;
            listClosesAt: string;
            listHash?: string;
            listReceipt?: string;
            stage: "PLANNED" | "ENTERING" | "REVIEW" | "LISTED" | "AWAITING_BEACON" | "DRAWING" | "DRAWN";
            winsMax?: number;
        };
        BankAccount: {
            bank: string;
            holder: string;
            number: string;
        };
        BankAccountForm: {
            bank: string;
            holder: string;
            number: string;
        };
        BankTransferView: {
            amount: number;
            bookedOn: string;
            currency: string;
            customerId?: string;
            decidedAt?: string;
            decidedBy?: string;
            decimalAmount: string;
            effect?: "PAYS" | "TOO_LITTLE" | "TOO_MUCH" | "ALREADY_PAID" | "TOO_LATE" | "POSSIBLE_DUPLICATE" | "REVERSED" | "TEXTS_DIFFER" | "OWN_UPLOAD";
            exactMatch: boolean;
            id: string;
            matchedBy?: "REFERENCE" | "ORDER_NUMBER" | "NAME_AND_AMOUNT" | "STAFF";
            missing?: number;
            notCountedReason?: "OTHER_ACCOUNT" | "REVERSAL" | "DEBIT" | "REFUND" | "OTHER_CURRENCY" | "BATCH";
            orderId?: string;
            ownOrder: boolean;
            payer: string;
            remittance: string;
            secondText?: string;
            secondUploadedBy?: string;
            state: "MATCHED" | "UNMATCHED" | "NOT_COUNTED" | "RECORDED" | "DISMISSED";
            uploadedAt: string;
            uploadedBy: string;
            wholeAmount?: number;
        };
        BillingAddress: {
            businessNumber?: string;
            company?: string;
            country: string;
            line1: string;
            line2?: string;
            name: string;
            postalCode?: string;
            town?: string;
            vatNumber?: string;
        };
        BlockReason: {
            reason: string;
        };
        Bottles: {
            productId: string;
            quantity: number;
            reason?: "CHANGED_MIND" | "DAMAGED" | "FAULTY" | "WRONG_WINE";
        };
        BoughtLine: {
            name?: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            packSize?: number;
            productId: string;
            quantity: number;
            refunded: number;
            sku?: string;
            unitPrice: number;
        };
        Box: {
            apart: components["schemas"]["OrderView"][];
            full: boolean;
            together: components["schemas"]["OrderView"][];
        };
        BoxChoice: {
            orderId: string;
        };
        Branding: {
            accent?: string;
            intro?: components["schemas"]["LocalizedText"];
            logo?: string;
            name: string;
            picture?: string;
        };
        BrandingForm: {
            accent?: string;
            intro?: components["schemas"]["ShortText"];
            logo?: string;
            name: string;
            picture?: string;
        };
        Campaign: {
            closedAt?: string;
            createdAt: string;
            discount: components["schemas"]["Discount"];
            id: string;
            lotteryHash?: string;
            minimumSubtotal: number;
            name: string;
            quantity: number;
            remaining: number;
            validFrom?: string;
            validUntil: string;
            waiting: number;
        };
        Cancellation: {
            lines?: components["schemas"]["RequestedLine"][];
            message?: string;
            reason?: string;
        };
        CaseLine: {
            caseId: string;
            quantity: number;
        };
        ChangeEmail: {
            email: string;
            password?: string;
        };
        ChangedCell: {
            field: string;
            from?: string;
            to?: string;
        };
        ChangedOrder: {
            order: components["schemas"]["OrderView"];
            payment?: components["schemas"]["ChangedPayment"];
            refunds: components["schemas"]["RefundView"][];
        };
        ChangedOrders: {
            changes: components["schemas"]["ChangedOrder"][];
            cursor: string;
            hasMore: boolean;
        };
        ChangedPayment: {
            amount: number;
            capturedAt?: string;
            reference?: string;
            status: "AUTHORIZING" | "FAILED" | "AUTHORIZED" | "CAPTURING" | "CAPTURED" | "RETURNING" | "RETURNED";
            test: boolean;
        };
        ChangedProduct: {
            abv: number | null;
            advertised: boolean;
            allergens: string | null;
            allergensDe?: string | null;
            allergensFr?: string | null;
            allergensKo: string | null;
            available: number;
            barcode: string | null;
            barcodeOnCase: boolean | null;
            bottleMl: number;
            carbohydrate: number | null;
            country: string;
            description: string | null;
            descriptionDe?: string | null;
            descriptionFr?: string | null;
            descriptionKo: string | null;
            energyKcal: number | null;
            energyKj: number | null;
            facts: components["schemas"]["Fact"][];
            featured: boolean;
            forSale: boolean;
            grapes: string[];
            id: string;
            ingredients: string | null;
            ingredientsDe?: string | null;
            ingredientsFr?: string | null;
            ingredientsKo: string | null;
            localized: components["schemas"]["Localized"];
            lwin: string | null;
            missingFoodInformation: ("ALLERGENS" | "ALCOHOL" | "RESPONSIBLE_BUSINESS" | "INGREDIENTS" | "ENERGY" | "NUTRIENTS")[];
            name: string;
            nameDe?: string | null;
            nameFr?: string | null;
            nameKo: string | null;
            nonVintage: boolean;
            openOrders?: string[];
            packSize: number;
            pairings: string[];
            photo: string | null;
            photos: string[];
            price: number;
            priceBefore: number | null;
            producer: string;
            producerDe?: string | null;
            producerFr?: string | null;
            producerKo: string | null;
            region: string;
            responsibleBusiness: string | null;
            scores: components["schemas"]["Score"][];
            sku: string | null;
            status: "DRAFT" | "PUBLISHED" | "ARCHIVED";
            sugars: number | null;
            tastingNote: string | null;
            tastingNoteDe?: string | null;
            tastingNoteFr?: string | null;
            tastingNoteKo: string | null;
            title: string;
            titleDe?: string;
            titleFr?: string;
            titleKo: string;
            type: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS";
            vintage: number | null;
            waiting: number;
        };
        Check: {
            detail: string;
            holds: boolean;
            name: string;
            offenders?: components["schemas"]["Offenders"];
            ruleId: string;
            title: components["schemas"]["LocalizedText"];
        };
        CheckedList: {
            rows: components["schemas"]["CheckedRow"][];
        };
        CheckedRow: {
            customerId?: string;
            email: string;
            error?: "NO_ADDRESS" | "NO_USER" | "NOT_CONFIRMED" | "REPEATED" | "NO_QUANTITY";
            name?: string;
            quantities?: number[];
            quantity?: number;
            row: number;
        };
        Checklist: {
            countryLanguage: string;
            gaps: ("SELLER" | "SHOP_NAME" | "REGION" | "WITHDRAWAL_DAYS" | "FULFILMENT" | "TERMS" | "PRIVACY" | "NOTICES" | "AGE_CHECK" | "PAYMENT_METHODS" | "OFF_SITE_BACKUP" | "TRIAL_ORDER")[];
            invoicing: "UNDECIDED" | "OFF" | "SIREN_MISSING" | "ON";
            missingNotices: ("LEGAL_GUARANTEE" | "SALE_TO_MINORS" | "HEALTH_WARNING")[];
            missingParticulars: string[];
            settings: components["schemas"]["ShopSettings"];
            trialOrder?: components["schemas"]["TrialOrder"];
            withdrawalDaysMin: number;
        };
        CheckoutOptions: {
            methods: components["schemas"]["OrderPaymentMethod"][];
            stores: components["schemas"]["Store"][];
        };
        Choice: {
            de?: string;
            en: string;
            fr?: string;
            ko: string;
            wines: number;
        };
        Choices: {
            content: components["schemas"]["Choice"][];
            total: number;
        };
        ChosenRepair: {
            name: string;
            service: string;
            version: string;
        };
        ClaimLinkRequest: {
            customerId?: string;
            email?: string;
        };
        ClaimResponse: {
            couponCode?: string;
            outcome: "ASSIGNED" | "WAITLISTED";
            position?: number;
        };
        ClaimToken: {
            token: string;
        };
        ClockOffset: {
            aheadMillis: number;
            server: string;
        };
        CloseCampaign: {
            reason: string;
            revoke?: boolean;
        };
        Code: {
            code: string;
        };
        ColumnReading: {
            field: string;
            highest?: string;
            lowest?: string;
            questions: components["schemas"]["ReadingQuestion"][];
            title: string;
        };
        CompletedDrafts: {
            created: number;
            duplicates: number;
            incomplete: number;
        };
        Confirmation: {
            password?: string;
            token: string;
        };
        ConfirmedSubscription: {
            saleId?: string;
        };
        ConsentStatement: {
            at: string;
            by: string;
            givenUntil: string;
            givenWhere: string;
        };
        Contact: {
            email: string;
            locale: string;
            name: string;
        };
        ContentForm: {
            pages: components["schemas"]["ContentPageForm"][];
        };
        ContentLink: {
            inFooter?: boolean;
            slug: string;
            title: components["schemas"]["LocalizedText"];
        };
        ContentPage: {
            inFooter?: boolean;
            slug: string;
            text: components["schemas"]["LocalizedText"];
            title: components["schemas"]["LocalizedText"];
        };
        ContentPageForm: {
            inFooter?: boolean;
            slug: string;
            text: components["schemas"]["MarkdownText"];
            title: components["schemas"]["MenuLabel"];
        };
        ContentPages: {
            pages: components["schemas"]["ContentPage"][];
        };
        Correction: {
            quantity: number;
            reason: string;
        };
        CountryRules: {
            country: string;
            currency: string;
            invoiceYears: number;
            invoices: boolean;
            minimumAge: number;
            pricePerLitre: boolean;
            vatPercent?: number;
            withdrawalDaysMin: number;
            zone: string;
        };
        CountryShipments: {
            country: string;
            refunded: components["schemas"]["ShippedVolume"];
            sent: components["schemas"]["ShippedVolume"];
        };
        CouponWaitlistPlace: {
            campaignId: string;
            name: string;
            position: number;
        };
        CreateCampaign: {
            discount: components["schemas"]["Discount"];
            minimumSubtotal?: number;
            name: string;
            quantity: number;
            validFrom?: string;
            validUntil: string;
        };
        CreateDiscountCode: {
            code: string;
            discount: components["schemas"]["Discount"];
            fullPriceOnly?: boolean;
            minimumSubtotal?: number;
            usesMax?: number;
            usesPerCustomer?: number;
            validFrom?: string;
            validUntil?: string;
            wines?: components["schemas"]["WineSelection"];
        };
        CreatedApiKey: {
            expiresAt?: string;
            id: string;
            key: string;
            name: string;
            roles: ("CUSTOMER" | "CELLAR" | "SUPPORT" | "ACCOUNTING" | "ADMIN")[];
        };
        Credentials: {
            code?: string;
            email: string;
            password: string;
        };
        CurrencyPreview: {
            amounts: components["schemas"]["StoredAmount"][];
            confirmation: string;
            currencyDigits: number;
            total: number;
        };
        CustomerClaim: {
            campaignId: string;
            name: string;
            orderId?: string;
            position?: number;
            revoked: boolean;
            validUntil: string;
        };
        CustomerGroup: {
            consenting: number;
            id: string;
            members: number;
            name: string;
        };
        CustomerLimits: {
            backorderUnitsMax: number;
            bottlesMax: number;
            lapsedOrdersMax: number;
            pause: string;
        };
        CustomerNote: {
            note: string;
        };
        CustomerRecord: {
            block?: components["schemas"]["AccountBlock"];
            consentStatement?: components["schemas"]["ConsentStatement"];
            groups: string[];
            importedAt?: string;
            marketing: components["schemas"]["MarketingChoice"][];
            note?: string;
        };
        CustomerRemark: {
            count: number;
            remark: "NO_ADDRESS" | "SKIPPED" | "INACTIVE" | "REPEATED" | "FORMER_ADDRESS" | "NOT_CONFIRMED" | "SAME_MAILBOX" | "UNUSABLE_NAME" | "UNKNOWN_LANGUAGE" | "NO_STREET" | "UNUSABLE_DELIVERY_ADDRESS" | "CONSENT_WITHOUT_DATE" | "UNREADABLE_DATE" | "UNKNOWN_ANSWER" | "CONSENT_ENDED" | "CONSENT_ENDED_BY_UNKNOWN_ANSWER" | "AGREED_SINCE" | "NO_WITHOUT_DATE" | "DECIDED_SINCE" | "OLD_CONSENT" | "GROUP_SKIPPED" | "NOTE_SKIPPED";
            rows: components["schemas"]["NamedRow"][];
            skipped: boolean;
        };
        CustomerSales: {
            customerId: string;
            email?: string;
            figures: components["schemas"]["SalesFigures"];
            name?: string;
        };
        CustomerWebhook: {
            data: components["schemas"]["AboutCustomer"];
            timestamp: string;
            type: "customer.deleted";
        };
        DataLoss: {
            id: string;
            lostAfter: string;
            noticedAt: string;
        };
        DataLossResolution: {
            reason: string;
        };
        DatabaseState: {
            dataLoss?: components["schemas"]["DataLoss"];
            differingClocks: components["schemas"]["ClockOffset"][];
            service: string;
        };
        Databases: {
            databases: components["schemas"]["DatabaseState"][];
            unavailable: string[];
        };
        DaySales: {
            day: string;
            figures: components["schemas"]["SalesFigures"];
            startsAt: string;
        };
        DeadLetterPage: {
            content: components["schemas"]["DeadLetterView"][];
            page: components["schemas"]["Page"];
            unavailable: string[];
        };
        DeadLetterView: {
            actions: components["schemas"]["Action"][];
            at: string;
            attempts: number;
            consumer: string;
            error: string;
            id: string;
            key?: string;
            messageId?: string;
            payload?: string;
            service: string;
            status: "WAITING" | "REDRIVEN" | "DISCARDED";
            topic: string;
            type?: string;
        };
        Decision: {
            status: "OPEN" | "LOST" | "CLOSED";
        };
        DefaultBuyer: {
            address?: components["schemas"]["Address"];
            name: string;
        };
        DeliveryForm: {
            cost: number;
            countries: string[];
            days?: number;
            freeFrom?: number;
            offered: boolean;
            phoneRequired?: boolean;
            zones?: components["schemas"]["ZoneForm"][];
        };
        DeliveryNotice: {
            deliveryId: string;
            productId: string;
            quantity: number;
        };
        DeliveryOffer: {
            cost: number;
            countries: string[];
            days?: number;
            freeFrom?: number;
            offered: boolean;
            phoneRequired: boolean;
            zones: components["schemas"]["DeliveryZone"][];
        };
        DeliveryPrice: {
            cost: number;
            upTo?: number;
        };
        DeliveryQuery: {
            bottles?: number;
            country?: string;
            orderId?: string;
            postalCode?: string;
            subtotal?: number;
        };
        DeliveryQuote: {
            cost: number;
            export?: boolean;
            freeFrom?: number;
            total?: number;
            vatPercent?: number;
        };
        DeliveryRates: {
            days?: number;
            pickup: boolean;
            zones: components["schemas"]["DeliveryZone"][];
        };
        DeliveryZone: {
            countries: string[];
            freeFrom?: number;
            name?: string;
            postalCodes: string[];
            prices: components["schemas"]["DeliveryPrice"][];
            vat?: components["schemas"]["ZoneVat"];
        };
        DirectoryEntry: {
            consenting: boolean;
            email: string;
            groups: string[];
            id: string;
            name: string;
            note?: string;
            unclaimed: boolean;
        };
        DirectoryLookup: {
            ids: string[];
        };
        Discard: {
            reason: string;
        };
        Discount: {
            max?: number;
            type: "AMOUNT" | "PERCENT";
            value: number;
        };
        DiscountCodeLimits: {
            minimumSubtotal?: number;
            usesMax?: number;
            usesPerCustomer?: number;
            validFrom?: string;
            validUntil?: string;
        };
        DiscountCodeView: {
            closedAt?: string;
            code: string;
            discount: components["schemas"]["Discount"];
            fullPriceOnly?: boolean;
            id: string;
            minimumSubtotal: number;
            uses: number;
            usesMax?: number;
            usesPerCustomer?: number;
            validFrom?: string;
            validUntil?: string;
            wines?: components["schemas"]["WineSelection"];
        };
        DiscountName: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        DiscountQuery: {
            code: string;
        };
        DiscountQuote: {
            code: string;
            discount: components["schemas"]["Discount"];
            fullPriceOnly?: boolean;
            minimumSubtotal: number;
            terms: components["schemas"]["PromoCodeTerms"];
            wines?: components["schemas"]["WineSelection"];
        };
        DiscountRuleView: {
            groupId?: string;
            id: string;
            minimumBottles: number;
            name: components["schemas"]["LocalizedText"];
            percent: number;
            validFrom?: string;
            validUntil?: string;
            wines: components["schemas"]["WineSelection"];
        };
        DraftCompletion: {
            bottleMl?: number;
            country?: string;
            ids: string[];
            name?: string;
            packSize?: number;
            price?: number;
            producer?: string;
            publish?: boolean;
            type?: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS";
            vintage?: string;
        };
        DraftSelection: {
            ids: string[];
        };
        DuplicatePaymentView: {
            amount: number;
            foundAt: string;
            orderId: string;
            state: "REFUNDING" | "REFUNDED" | "FAILED";
        };
        EditAgeForm: {
            basedOn: number;
            value: components["schemas"]["AgeForm"];
        };
        EditBrandingForm: {
            basedOn: number;
            value: components["schemas"]["BrandingForm"];
        };
        EditContentForm: {
            basedOn: number;
            value: components["schemas"]["ContentForm"];
        };
        EditDeliveryForm: {
            basedOn: number;
            value: components["schemas"]["DeliveryForm"];
        };
        EditInvoicingForm: {
            basedOn: number;
            value: components["schemas"]["InvoicingForm"];
        };
        EditLanguagesForm: {
            basedOn: number;
            value: components["schemas"]["LanguagesForm"];
        };
        EditLegalTextForm: {
            basedOn: number;
            value: components["schemas"]["LegalTextForm"];
        };
        EditLimitsForm: {
            basedOn: number;
            value: components["schemas"]["LimitsForm"];
        };
        EditMerchantForm: {
            basedOn: number;
            value: components["schemas"]["MerchantForm"];
        };
        EditNoticesForm: {
            basedOn: number;
            value: components["schemas"]["NoticesForm"];
        };
        EditOpeningForm: {
            basedOn: number;
            value: components["schemas"]["OpeningForm"];
        };
        EditPaymentMethodsForm: {
            basedOn: number;
            value: components["schemas"]["PaymentMethodsForm"];
        };
        EditPickupForm: {
            basedOn: number;
            value: components["schemas"]["PickupForm"];
        };
        EditRegionForm: {
            basedOn: number;
            value: components["schemas"]["RegionForm"];
        };
        EditTimesToPayForm: {
            basedOn: number;
            value: components["schemas"]["TimesToPayForm"];
        };
        EditVatForm: {
            basedOn: number;
            value: components["schemas"]["VatForm"];
        };
        EmailPreview: {
            html: string;
            subject: string;
            text: string;
        };
        EmailSummary: {
            attempts: number;
            cause: string;
            createdAt: string;
            id: string;
            kind: string;
            language?: string;
            lastError?: string;
            recipient?: string;
            sentAt?: string;
            status: "WAITING_FOR_ADDRESS" | "PENDING" | "SENDING" | "SENT" | "FAILED" | "IN_DOUBT" | "WITHDRAWN" | "SUPPRESSED" | "RECIPIENT_DELETED";
            subject?: string;
        };
        EmailTest: {
            account?: "PRODUCTION" | "SANDBOX" | "UNREADABLE";
            bounced: boolean;
            last?: components["schemas"]["EmailSummary"];
            provider: "NONE" | "SIMULATOR" | "SES" | "SMTP";
        };
        EmailText: {
            text: string;
        };
        EndLogin: {
            password?: string;
        };
        Enrolment: {
            qrCode: string;
            secret: string;
            uri: string;
        };
        EntryActions: {
            leave: components["schemas"]["ActionView"];
            order?: components["schemas"]["ActionView"];
        };
        EntryItem: {
            lost?: number;
            orderId?: string;
            place?: number;
            position?: number;
            productId: string;
            quantity: number;
            won?: number;
        };
        EntryView: {
            acceptsFewer?: boolean;
            actions?: components["schemas"]["EntryActions"];
            drawAt?: string;
            excluded?: boolean;
            exclusionReason?: string;
            items?: components["schemas"]["EntryItem"][];
            lotReceipt?: string;
            number?: number;
            orderId?: string;
            outcome: "ADMITTED" | "WAITLISTED" | "QUEUED" | "IN_LOTTERY";
            position?: number;
            receipt?: string;
            retryAfter?: number;
            ticket?: string;
        };
        ExampleRow: {
            changes: components["schemas"]["ChangedCell"][];
            row: number;
            wine: {
                [key: string]: string;
            };
        };
        Fact: {
            label: string;
            value: string;
        };
        FailedPhoto: {
            address: string;
            httpStatus?: number;
            productId: string;
            reason: "NOT_AN_ADDRESS" | "ADDRESS_NOT_ALLOWED" | "UNREACHABLE" | "TIMED_OUT" | "REJECTED" | "TOO_LARGE" | "UNREADABLE" | "TOO_MANY_PHOTOS" | "INTERRUPTED";
            title: string;
        };
        FileColumn: {
            examples: string[];
            groups: components["schemas"]["FileRowGroup"][];
            number: number;
            title: string;
        };
        FileField: {
            column?: number;
            name: string;
            required: boolean;
        };
        FilePreview: {
            charset?: string;
            columns: components["schemas"]["FileColumn"][];
            fields: components["schemas"]["FileField"][];
            quantityQuestion?: components["schemas"]["QuantityQuestion"];
            remembered: boolean;
            rows: number;
            separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE";
            sheets: components["schemas"]["FileSheet"][];
            titleRow: number;
            topRows: components["schemas"]["FileRow"][];
            values: components["schemas"]["FileValues"][];
        };
        FileRow: {
            number: number;
            text: string;
        };
        FileRowGroup: {
            anyValue: boolean;
            id: string;
            rows: number;
            skip: boolean;
            value: string;
        };
        FileSheet: {
            firstRow?: number;
            name: string;
            number: number;
        };
        FileValue: {
            field: string;
            kind: "EMPTY" | "TEXT" | "NUMBER" | "BOOLEAN" | "DAY" | "INSTANT" | "UNUSED" | "OPEN_QUESTION";
            text: string;
        };
        FileValues: {
            row: number;
            values: components["schemas"]["FileValue"][];
        };
        Finding: {
            acknowledgement?: components["schemas"]["Acknowledgement"];
            detail: string;
            foundAt: string;
            holdsOrder: boolean;
            id: string;
            repair?: components["schemas"]["RepairRun"];
            resolvedAt?: string;
            rule: string;
            ruleId: string;
            status: "OPEN" | "ACKNOWLEDGED" | "RESOLVED";
            subject: string;
            subjectKind: "ORDER" | "WINE" | "SALE" | "CAMPAIGN" | "USER" | "EMAIL" | "ANNOUNCEMENT" | "REPLENISHMENT" | "SERVICE";
            title: components["schemas"]["LocalizedText"];
        };
        Findings: {
            checks: components["schemas"]["Check"][];
            percentDone?: number;
            ranAt?: string;
        };
        FiringAlert: {
            critical: boolean;
            name: string;
            services: string[];
            since: string;
            summary: components["schemas"]["LocalizedText"];
        };
        FoundAddress: {
            landLot?: string;
            latin?: string;
            line1: string;
            postalCode: string;
        };
        FoundAddresses: {
            addresses: components["schemas"]["FoundAddress"][];
            total: number;
        };
        FoundCustomer: {
            company?: string;
            email: string;
            id: string;
            name: string;
            phone: string;
            recipient: string;
        };
        FoundProducts: {
            content: components["schemas"]["Product"][];
            match?: "EXACT" | "NEAR" | "PARTIAL";
            page: components["schemas"]["Page"];
        };
        FromOrder: {
            orderId: string;
            quantity: number;
        };
        FromSale: {
            promised: boolean;
            quantity: number;
            saleId: string;
        };
        Fulfilment: {
            address?: components["schemas"]["Address"];
            note?: string;
            storeId?: string;
            type: "PICKUP" | "DELIVERY";
        };
        GrantActions: {
            grant: components["schemas"]["ActionView"];
        };
        GrantTotals: {
            paid: number;
            unpaid: number;
        };
        GroupChange: {
            add?: string[];
            remove?: string[];
        };
        GroupInvitations: {
            invited: number;
            invitedBefore: number;
            optedOut: number;
        };
        GroupMember: {
            email: string;
            id: string;
            name: string;
        };
        GroupName: {
            name: string;
        };
        GuestEmail: {
            email: string;
        };
        GuestSignUp: {
            email: string;
            locale: "ko" | "en" | "de" | "fr";
            marketing?: boolean;
            name: string;
            proof?: string;
        };
        HandOver: {
            code?: string;
            identityChecked: boolean;
            payment?: components["schemas"]["PickupPayment"];
            withoutCode?: boolean;
        };
        Holder: {
            customerId: string;
            number: number;
            orderId: string;
            orderStatus: string;
            paymentDueAt?: string;
            quantity: number;
            since: string;
        };
        Holiday: {
            from: string;
            message: components["schemas"]["LocalizedText"];
            until: string;
        };
        HolidayMessage: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        HolidayView: {
            closed: boolean;
            holiday?: components["schemas"]["Holiday"];
        };
        Identification: {
            token: string;
        };
        IdentificationWindow: {
            parameters: {
                [key: string]: string;
            };
        };
        ImportDraft: {
            id: string;
            remarks: components["schemas"]["ImportRemark"][];
            row: number;
            wine: {
                [key: string]: string;
            };
        };
        ImportDrafts: {
            drafts: components["schemas"]["ImportDraft"][];
            total: number;
        };
        ImportJob: {
            changed: number;
            created: number;
            drafts: number;
            endedAt?: string;
            fileName?: string;
            id: string;
            incomplete: number;
            kept: number;
            photos: number;
            skipped: number;
            startedAt: string;
            status: "RUNNING" | "DONE" | "CANCELLED" | "PUBLISHING" | "UNDOING" | "UNDONE";
            unchanged: number;
            undone: number;
            waiting: number;
        };
        ImportPreview: {
            changed: number;
            created: number;
            examples: components["schemas"]["ExampleRow"][];
            incomplete: number;
            readings: components["schemas"]["ColumnReading"][];
            remarked: components["schemas"]["RemarkedRow"][];
            skipped: number;
            unchanged: number;
            values: components["schemas"]["FileValues"][];
            withPhotos: number;
            withoutFoodInformation: number;
            withoutSize: number;
        };
        ImportRemark: {
            code: "MISSING" | "INVALID" | "OTHER_CURRENCY" | "LOST_LETTERS" | "UNKNOWN_ID" | "UNKNOWN_NUMBER" | "DUPLICATE" | "AMBIGUOUS" | "OTHER_WINE" | "WINE_IN_USE" | "CHANGED_MEANWHILE" | "OPEN_QUESTION" | "SKIPPED" | "UNLIKELY" | "CHECK_DIGIT" | "CONTRADICTED" | "INFERRED" | "IGNORED" | "UNKNOWN_COUNTRY" | "NO_PRODUCER" | "NEW_NUMBER" | "STOCK_KEPT" | "EXTRA_CELLS";
            error: boolean;
            field: string;
            message: string;
            value: string;
        };
        Imported: {
            changed: number;
            columnsSkipped: string[];
            created: number;
            rows: components["schemas"]["ImportedRow"][];
            unchanged: number;
            warnings: components["schemas"]["InvalidCell"][];
        };
        ImportedAddress: {
            country: string;
            line1: string;
            line2?: string;
            phone: string;
            postalCode: string;
            town?: string;
        };
        ImportedCustomers: {
            added: number;
            consents: number;
            remarks: components["schemas"]["CustomerRemark"][];
            unchanged: number;
            updated: number;
        };
        ImportedParcel: {
            delivery?: "DELIVERED" | "INVALID_DAY" | "PARCELS_MISSING" | "OTHER_DAY";
            order: string;
            orderId?: string;
            orderStatus?: "PENDING" | "BACKORDERED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
            result: "SHIPPED" | "UNCHANGED" | "UNKNOWN_ORDER" | "AMBIGUOUS_ORDER" | "NO_NUMBER" | "DAMAGED_NUMBER" | "NO_CARRIER" | "TOO_MANY_PARCELS" | "SHIPPED_OTHERWISE" | "WITHDRAWN" | "NUMBER_IN_USE" | "BOX_NOT_PACKED" | "WRONG_STATUS" | "ON_HOLD" | "PICKUP" | "ADDRESS_CHANGED" | "CONTENTS_CHANGED" | "SHIPPING_STOPPED" | "OWN_ORDER";
            row: number;
            trackingNumber: string;
        };
        ImportedPhotos: {
            failed: number;
            failures: components["schemas"]["FailedPhoto"][];
            skipped: number;
            stored: number;
            waiting: number;
        };
        ImportedRow: {
            changes?: components["schemas"]["ChangedCell"][];
            id?: string;
            name: string;
            producer: string;
            row: number;
            vintage?: number;
        };
        ImportedShipments: {
            columnsSkipped: string[];
            rows: components["schemas"]["ImportedParcel"][];
            shipped: number;
        };
        InvalidCell: {
            field: string;
            message: string;
            row: number;
        };
        Invitation: {
            email: string;
            role: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ACCOUNTING" | "ADMIN";
        };
        InvoiceFailure: {
            attempts: number;
            error: string;
            nextAttemptAt: string;
            orderId: string;
        };
        InvoiceStatus: {
            dataLoss?: components["schemas"]["LostInvoices"];
            enabled: boolean;
            failing: number;
            failures: components["schemas"]["InvoiceFailure"][];
            withMissingLetters: components["schemas"]["InvoiceView"][];
        };
        InvoiceView: {
            buyer?: string;
            corrects?: string;
            customerId: string;
            date: string;
            erased: boolean;
            id: string;
            issuedAt: string;
            kind: "INVOICE" | "CREDIT_NOTE";
            missingLetters?: string;
            number: string;
            orderId: string;
            reason: "PAYMENT" | "REFUND" | "CHARGEBACK" | "CORRECTION" | "VAT_CHANGE" | "BUYER_CHANGE";
            test: boolean;
            total: number;
            vat: number;
        };
        InvoiceWebhook: {
            data: components["schemas"]["AboutInvoice"];
            timestamp: string;
            type: "invoice.issued";
        };
        Invoicing: {
            closingText?: components["schemas"]["LocalizedText"];
            enabled: boolean;
            periods: components["schemas"]["InvoicingPeriod"][];
            prefix?: string;
            retentionYears: number;
            vatNumber?: string;
        };
        InvoicingForm: {
            closingText?: components["schemas"]["ShortText"];
            enabled: boolean;
            prefix?: string;
            retentionYears?: number;
            vatNumber?: string;
        };
        InvoicingPeriod: {
            from: string;
            until?: string;
        };
        IssueCoupons: {
            quantity: number;
        };
        ItemProgress: {
            productId: string;
            quantity: number;
            stage: "SCHEDULED" | "OPEN" | "SOLD_OUT" | "ENDED" | "CANCELED";
        };
        ItemTier: {
            perCustomer?: number;
            quantity?: number;
        };
        KeptWine: {
            fields: string[];
            id: string;
            reason: "ORDERED" | "IN_SALE" | "IN_MIXED_CASE" | "EDITED" | "STOCK_CHANGED" | "REORDERED" | "SKU_TAKEN";
            title: string;
        };
        LanguagesForm: {
            offered: ("ko" | "en" | "de" | "fr")[];
        };
        LatePayment: {
            amount: number;
            id: string;
            means: "CASH" | "CARD" | "TRANSFER";
        };
        LatestBillingAddress: {
            address?: components["schemas"]["BillingAddress"];
        };
        Leftover: {
            targetReleaseId?: string;
            to: "SALE" | "RELEASE" | "STAFF";
        };
        LegalNotice: {
            content: components["schemas"]["LocalizedText"];
            kind: "LEGAL_GUARANTEE" | "SALE_TO_MINORS" | "HEALTH_WARNING";
        };
        LegalNoticeForm: {
            content: components["schemas"]["ShortText"];
            kind: "LEGAL_GUARANTEE" | "SALE_TO_MINORS" | "HEALTH_WARNING";
        };
        LegalNotices: {
            supplied: components["schemas"]["LegalNotice"][];
        };
        LegalText: {
            earlierVersions: string[];
            text: components["schemas"]["LocalizedText"];
            version: string;
        };
        LegalTextForm: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        LegalTextView: {
            text: components["schemas"]["LocalizedText"];
            version: string;
            versions: string[];
        };
        LegalTexts: {
            privacy?: components["schemas"]["LegalText"];
            terms?: components["schemas"]["LegalText"];
        };
        LimitsForm: {
            backorderUnitsMax: number;
            bottlesMax: number;
            lapsedOrdersMax: number;
            pause: string;
        };
        Line: {
            expectedPrice?: number;
            productId: string;
            quantity: number;
        };
        LineView: {
            amount: number;
            discount: number;
            expectedPrice?: number;
            name?: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            packSize?: number;
            productId: string;
            quantity: number;
            sku?: string;
            unitPrice: number;
        };
        LinkSignUp: {
            locale: "ko" | "en" | "de" | "fr";
            marketing?: boolean;
            name: string;
            proof?: string;
        };
        Listed: {
            acknowledged: boolean;
            amount: number;
            foundAt: string;
            kind: "UNKNOWN_HERE" | "MONEY_MISSING" | "MONEY_RETURNED" | "MONEY_LEFT" | "AMOUNT_DIFFERS" | "CURRENCY_DIFFERS";
            orderId: string;
            providerAmount: number;
            providerStatus: "NONE" | "AUTHORIZED" | "CAPTURED" | "RETURNED";
            reference?: string;
            status?: "AUTHORIZING" | "FAILED" | "AUTHORIZED" | "CAPTURING" | "CAPTURED" | "RETURNING" | "RETURNED";
        };
        ListedCustomer: {
            account: components["schemas"]["Account"];
            spending: components["schemas"]["Spending"];
        };
        ListedShare: {
            customerId: string;
            declined: boolean;
            email?: string;
            granted: number;
            grantedManually: number;
            items?: components["schemas"]["ShareView"][];
            name?: string;
            orders: components["schemas"]["ShareOrder"][];
            quantity: number;
            removed: boolean;
            requested: number;
            taken: number;
        };
        Localized: {
            de?: components["schemas"]["Names"];
            en: components["schemas"]["Names"];
            fr?: components["schemas"]["Names"];
            ko: components["schemas"]["Names"];
        };
        LocalizedText: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        LogView: {
            actor?: string;
            at: string;
            attempt?: number;
            commandId?: string;
            direction?: "FORWARD" | "COMPENSATE";
            kind: "PLACED" | "COMMAND" | "RESENT" | "REPLY" | "STALE_REPLY" | "OVERDUE" | "OPERATOR" | "ORDER" | "OUTCOME";
            message?: components["schemas"]["Message"];
            messageType?: string;
            note?: string;
            reason?: "STOCK_OUT" | "PROMO_CODE_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED" | "SOLD_AT_POS" | "AMOUNT_MISMATCH";
            service?: string;
            state: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED";
            step?: string;
        };
        LoggedAction: {
            action: "ALLOTTED" | "LISTED" | "UNLISTED" | "OPENED" | "TAKEN" | "DECLINED" | "REQUESTED" | "REMINDED" | "ENDED" | "GRANTED" | "GRANTED_MANUALLY" | "RETURNED";
            at: string;
            customerId?: string;
            number: number;
            orderId?: string;
            orderStatus?: "PENDING" | "BACKORDERED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
            quantity: number;
            staff?: string;
        };
        Login: {
            active: boolean;
            at: string;
            current: boolean;
            endedAt?: string;
            id: string;
            provider?: string;
            refreshedAt?: string;
            userAgent?: string;
        };
        LoginLinkRequest: {
            email: string;
            locale?: "ko" | "en" | "de" | "fr";
        };
        LoginLinkToken: {
            signUp?: components["schemas"]["LinkSignUp"];
            token: string;
        };
        LoginProvider: {
            id: string;
            name: string;
            nameKo: string;
        };
        Lookup: {
            emails?: string[];
            ids?: string[];
        };
        LostInvoices: {
            from: string;
            lastNumber?: string;
            until: string;
        };
        LotReceipt: {
            receipt: string;
        };
        MarkdownText: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        MarketingChoice: {
            agreed: boolean;
            decidedAt: string;
            source: "SIGN_UP" | "ACCOUNT" | "LINK" | "STAFF" | "IMPORT" | "AGE_CHECK";
        };
        MarketingConsentChange: {
            agreed: boolean;
        };
        MatchingUsers: {
            ids: string[];
            total: number;
        };
        MenuLabel: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        Merchant: {
            address?: string;
            businessNumber?: string;
            email?: string;
            mailOrderNumber?: string;
            name?: string;
            phone?: string;
            representative?: string;
        };
        MerchantForm: {
            address?: string;
            businessNumber?: string;
            email?: string;
            mailOrderNumber?: string;
            name?: string;
            phone?: string;
            representative?: string;
        };
        Message: unknown;
        MessageView: {
            message: components["schemas"]["Message"];
            messageId: string;
            messageType: string;
            topic: string;
        };
        Minute: {
            at: string;
            cancelled: number;
            notPaidInTime: number;
            outOfStock: number;
            paid: number;
        };
        MissingTerm: {
            kind: "COUNTRY" | "REGION" | "GRAPE" | "FOOD" | "CRITIC";
            name: string;
            wines: number;
        };
        MixedCaseDescription: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        MixedCasePart: {
            product: components["schemas"]["Product"];
            quantity: number;
        };
        MixedCaseView: {
            archived: boolean;
            available: number;
            bottles: number;
            description?: components["schemas"]["LocalizedText"];
            id: string;
            listPrice: number;
            name: components["schemas"]["LocalizedText"];
            parts: components["schemas"]["MixedCasePart"][];
            picture?: string;
            price: number;
        };
        MoneyEntry: {
            amount: number;
            at: string;
            bookedOn?: string;
            by: string;
            id: string;
            kind: "RECEIVED" | "REPAID";
            means: "CASH" | "CARD" | "TRANSFER";
            reversedOn?: string;
            withdrawnAt?: string;
            withdrawnBy?: string;
        };
        MovementView: {
            at: string;
            id: number;
            kind: "INITIAL" | "RECEIVED" | "SOLD" | "RETURNED" | "CORRECTED" | "POS" | "SHORT";
            quantity: number;
            reason?: string;
            recordedBy?: string;
            reference: string;
        };
        NamedRow: {
            email: string;
            row: number;
        };
        NamedSaving: {
            amount: number;
            name: components["schemas"]["LocalizedText"];
        };
        Names: {
            country: string;
            critics: string[];
            grapes: string[];
            pairings: string[];
            region: string;
        };
        NewAcknowledgement: {
            reason: string;
        };
        NewAddress: {
            country?: string;
            line1: string;
            line2?: string;
            phone?: string;
            postalCode?: string;
            recipient: string;
            town?: string;
        };
        NewAllocationRequest: {
            quantity: number;
        };
        NewAnnouncementTest: {
            address: string;
            language: "KO" | "EN";
        };
        NewApiKey: {
            expiresAt?: string;
            name: string;
            roles: ("CUSTOMER" | "CELLAR" | "SUPPORT" | "ACCOUNTING" | "ADMIN")[];
        };
        NewDeadline: {
            until: string;
        };
        NewDiscountRule: {
            groupId?: string;
            minimumBottles: number;
            name: components["schemas"]["DiscountName"];
            percent: number;
            validFrom?: string;
            validUntil?: string;
            wines: components["schemas"]["WineSelection"];
        };
        NewEntry: {
            acceptsFewer?: boolean;
            items?: components["schemas"]["NewEntryItem"][];
            quantity?: number;
        };
        NewEntryItem: {
            productId: string;
            quantity: number;
        };
        NewExclusion: {
            reason: string;
        };
        NewFulfilment: {
            address?: components["schemas"]["NewAddress"];
            note?: string;
            storeId?: string;
            type: "PICKUP" | "DELIVERY";
        };
        NewGrant: {
            email: string;
            grantedBefore?: number;
            quantity: number;
        };
        NewHoliday: {
            from?: string;
            message: components["schemas"]["HolidayMessage"];
            until: string;
        };
        NewMixedCase: {
            archived?: boolean;
            description?: components["schemas"]["MixedCaseDescription"];
            name: components["schemas"]["DiscountName"];
            parts: components["schemas"]["NewMixedCasePart"][];
            picture?: string;
            price: number;
        };
        NewMixedCasePart: {
            productId: string;
            quantity: number;
        };
        NewMoneyEntry: {
            acceptDifference?: boolean;
            amount: number;
            id: string;
            kind: "RECEIVED" | "REPAID";
            means: "CASH" | "CARD" | "TRANSFER";
        };
        NewOrder: {
            cases?: components["schemas"]["CaseLine"][];
            confirmedAge?: number;
            fulfilment?: components["schemas"]["NewFulfilment"];
            giftMessage?: string;
            lines: components["schemas"]["Line"][];
            promoCode?: string;
            termsVersion?: string;
            whenOutOfStock?: "CANCEL" | "BACKORDER";
        };
        NewOrderNote: {
            text: string;
        };
        NewPasskey: {
            attestationObject: string;
            challenge: string;
            clientDataJSON: string;
            name: string;
        };
        NewPayment: {
            expectedTotal?: number;
            method: "CARD";
            token: string;
        };
        NewPriceChange: {
            ids: string[];
            rule: components["schemas"]["PriceRule"];
        };
        NewProduct: {
            abv?: number;
            adManagerEmail?: string;
            advertised?: boolean;
            allergens?: string;
            allergensDe?: string;
            allergensFr?: string;
            allergensKo?: string;
            barcode?: string;
            barcodeOnCase?: boolean;
            bottleMl?: number;
            carbohydrate?: number;
            country: string;
            description?: string;
            descriptionDe?: string;
            descriptionFr?: string;
            descriptionKo?: string;
            energyKcal?: number;
            energyKj?: number;
            facts?: components["schemas"]["Fact"][];
            featured?: boolean;
            forSale?: boolean;
            grapes?: string[];
            ingredients?: string;
            ingredientsDe?: string;
            ingredientsFr?: string;
            ingredientsKo?: string;
            initialStock: number;
            lwin?: string;
            name: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            nonVintage?: boolean;
            packSize?: number;
            pairings?: string[];
            price: number;
            producer: string;
            producerDe?: string;
            producerFr?: string;
            producerKo?: string;
            region?: string;
            reorderPoint?: number;
            reorderQuantity?: number;
            responsibleBusiness?: string;
            scores?: components["schemas"]["Score"][];
            sku?: string;
            status?: "DRAFT" | "PUBLISHED" | "ARCHIVED";
            stockManagerEmail?: string;
            sugars?: number;
            tastingNote?: string;
            tastingNoteDe?: string;
            tastingNoteFr?: string;
            tastingNoteKo?: string;
            type: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS";
            vintage?: number;
        };
        NewQuote: {
            lines: components["schemas"]["RequestedLine"][];
            separateFromWithdrawals?: boolean;
            withdrawalReason?: "CHANGED_MIND" | "DAMAGED" | "FAULTY" | "WRONG_WINE";
        };
        NewRefund: {
            amount?: number;
            forDelivery?: boolean;
            forProductId?: string;
            lines?: components["schemas"]["RequestedLine"][];
            message?: string;
            reason: string;
            restock: boolean;
            separateFromWithdrawals?: boolean;
            withdrawalReason?: "CHANGED_MIND" | "DAMAGED" | "FAULTY" | "WRONG_WINE";
        };
        NewReplacement: {
            lines: components["schemas"]["RequestedLine"][];
        };
        NewReturn: {
            lines: components["schemas"]["RequestedLine"][];
            reason?: "CHANGED_MIND" | "DAMAGED" | "FAULTY" | "WRONG_WINE";
        };
        NewSale: {
            arrivalsPerSecond?: number;
            ballot?: components["schemas"]["BallotForm"];
            endsAt: string;
            hasWaitlist?: boolean;
            items?: components["schemas"]["NewSaleItem"][];
            kind?: "RELEASE" | "ALLOCATION" | "BALLOT";
            leftover?: components["schemas"]["Leftover"];
            message?: string;
            minimumBottles?: number;
            name: string;
            paymentMethods?: components["schemas"]["PaymentMethodForm"][];
            paymentWindow?: string;
            perCustomer?: number;
            price?: number;
            productId?: string;
            quantity?: number;
            safeguards?: components["schemas"]["Safeguards"];
            startsAt: string;
            story?: components["schemas"]["StoryForm"];
            tiers?: components["schemas"]["Tier"][];
        };
        NewSaleCancellation: {
            message: string;
        };
        NewSaleItem: {
            perCustomer?: number;
            price?: number;
            productId: string;
            quantity: number;
            tiers?: components["schemas"]["ItemTier"][];
        };
        NewShare: {
            email: string;
            quantities?: number[];
            quantity?: number;
        };
        NewShipment: {
            carrier: string;
            moreTrackingNumbers?: string[];
            rejectUsedNumbers?: boolean;
            trackingNumber: string;
        };
        NewStatement: {
            email: string;
            locale?: string;
            name: string;
            orderNumber: string;
        };
        NewTerm: {
            de?: string;
            en: string;
            fr?: string;
            kind: "COUNTRY" | "REGION" | "GRAPE" | "FOOD" | "CRITIC";
            ko: string;
            others?: string[];
            under?: string;
        };
        NewTestEmail: {
            address: string;
            language: "KO" | "EN";
        };
        NewUnpaidLimit: {
            bottlesMax: number;
        };
        NewWriteOff: {
            quantity: number;
            reason: string;
        };
        NextDiscount: {
            bottles: number;
            name: components["schemas"]["LocalizedText"];
            percent: number;
        };
        Note: {
            reason?: string;
        };
        NoticeView: {
            content: components["schemas"]["LocalizedText"];
            display: "TEXT" | "BANNER" | "EXPANDABLE";
            kind: "LEGAL_GUARANTEE" | "SALE_TO_MINORS" | "HEALTH_WARNING";
            link?: components["schemas"]["LocalizedText"];
            title: components["schemas"]["LocalizedText"];
        };
        NoticesForm: {
            supplied: components["schemas"]["LegalNoticeForm"][];
        };
        OfOrder: {
            amount: number;
            id: string;
            openedAt: string;
            orderId: string;
            reason: string;
            refundable: boolean;
            respondBy?: string;
            status: "OPEN" | "LOST" | "CLOSED";
        };
        Offenders: {
            named: string[];
            total: number;
            violations: components["schemas"]["Violation"][];
        };
        Offered: {
            delivery: boolean;
            deliveryCost: number;
            deliveryDays?: number;
            deliveryFreeFrom?: number;
            deliveryVaries: boolean;
            pickup: boolean;
            vatPercent?: number;
            vatVaries: boolean;
        };
        OfferedMethod: {
            groupIds: string[];
            method: "PROVIDER" | "AT_PICKUP" | "TRANSFER";
        };
        OfferedRepair: {
            name: string;
            service: string;
            steps: components["schemas"]["RepairStep"][];
            title: components["schemas"]["LocalizedText"];
            version: string;
        };
        OfferedRepairs: {
            repairs: components["schemas"]["OfferedRepair"][];
            unavailable: string[];
        };
        OfferedShare: {
            declined: boolean;
            quantity: number;
            removed: boolean;
        };
        OfflinePaymentView: {
            entries?: components["schemas"]["MoneyEntry"][];
            inDoubt?: boolean;
            method: "PROVIDER" | "AT_PICKUP" | "TRANSFER";
            missing: number;
            received: number;
            reinstatedAs?: string;
            reinstates?: string;
            surplus: number;
        };
        Open: {
            sagas: number;
            state: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED";
            stuck: number;
        };
        Opening: {
            open: boolean;
        };
        OpeningForm: {
            open: boolean;
        };
        OrderActions: {
            addWines?: components["schemas"]["ActionView"];
            cancel?: components["schemas"]["ActionView"];
            cancelItems?: components["schemas"]["ActionView"];
            changeAddress?: components["schemas"]["ActionView"];
            chooseFulfilment?: components["schemas"]["ActionView"];
            choosePaymentMethod?: components["schemas"]["ActionView"];
            deliver?: components["schemas"]["ActionView"];
            extendDeadline?: components["schemas"]["ActionView"];
            extendPayment?: components["schemas"]["ActionView"];
            handOver?: components["schemas"]["ActionView"];
            joinBox?: components["schemas"]["ActionView"];
            makeReady?: components["schemas"]["ActionView"];
            pack?: components["schemas"]["ActionView"];
            pay?: components["schemas"]["ActionView"];
            postpone?: components["schemas"]["ActionView"];
            recordMoney?: components["schemas"]["ActionView"];
            recordRepayment?: components["schemas"]["ActionView"];
            refund?: components["schemas"]["ActionView"];
            reinstate?: components["schemas"]["ActionView"];
            releaseHold?: components["schemas"]["ActionView"];
            replace?: components["schemas"]["ActionView"];
            sendToCellar?: components["schemas"]["ActionView"];
            ship?: components["schemas"]["ActionView"];
            switchToDelivery?: components["schemas"]["ActionView"];
            switchToPickup?: components["schemas"]["ActionView"];
            undoDelivery?: components["schemas"]["ActionView"];
            undoReadiness?: components["schemas"]["ActionView"];
            undoShipment?: components["schemas"]["ActionView"];
            unpack?: components["schemas"]["ActionView"];
            withdraw?: components["schemas"]["ActionView"];
        };
        OrderCase: {
            caseId: string;
            name: components["schemas"]["LocalizedText"];
            parts: components["schemas"]["OrderCasePart"][];
            price: number;
            quantity: number;
        };
        OrderCasePart: {
            productId: string;
            quantity: number;
        };
        OrderCheckout: {
            addressQuote?: components["schemas"]["AddressQuote"];
            addressRules?: components["schemas"]["AddressRules"];
            methods: components["schemas"]["OrderPaymentMethod"][];
            saved?: components["schemas"]["SavedChoices"];
        };
        OrderInvoices: {
            addressChangeable: boolean;
            billingAddress?: components["schemas"]["BillingAddress"];
            invoices: components["schemas"]["InvoiceView"][];
            pending: boolean;
        };
        OrderItemView: {
            amount: number;
            caseId?: string;
            casePrice?: number;
            expectedPrice?: number;
            kept: number;
            name?: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            packSize?: number;
            productId?: string;
            quantity: number;
            refunded: number;
            unitPrice: number;
            wines?: components["schemas"]["OrderItemWine"][];
        };
        OrderItemWine: {
            kept: number;
            name?: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            packSize?: number;
            perCase: number;
            productId: string;
            quantity: number;
            refunded: number;
        };
        OrderNote: {
            at: string;
            by: string;
            text: string;
        };
        OrderPaymentMethod: {
            method: "PROVIDER" | "AT_PICKUP" | "TRANSFER";
            within?: string;
        };
        OrderPaymentMethods: {
            account?: components["schemas"]["BankAccount"];
            methods: components["schemas"]["OrderPaymentMethod"][];
            qrCode?: components["schemas"]["PaymentQrCode"];
            reference?: string;
        };
        OrderQuote: {
            deliveryCost: number;
            promoCodeDiscount: number;
            promoCodeProblem?: "UNKNOWN" | "NOT_OWNER" | "USED" | "EXPIRED" | "NOT_YET_VALID" | "BELOW_MINIMUM" | "EMAIL_NOT_CONFIRMED" | "NO_ELIGIBLE_WINE";
            savings: components["schemas"]["NamedSaving"][];
            subtotal: number;
            total: number;
        };
        OrderRecord: {
            cancellationNote?: string;
            notes: components["schemas"]["RecordedNote"][];
        };
        OrderSaving: {
            amount: number;
            name: components["schemas"]["LocalizedText"];
        };
        OrderTrace: {
            traceId?: string;
            url?: string;
        };
        OrderView: {
            actions: components["schemas"]["OrderActions"];
            addressChangedAt?: string;
            bought?: components["schemas"]["BoughtLine"][];
            boxId?: string;
            cancellationMessage?: string;
            cancellationNote?: string;
            cases?: components["schemas"]["OrderCase"][];
            conditions?: components["schemas"]["AgreedConditions"];
            confirmedAge?: number;
            contentsChangedAt?: string;
            customerId?: string;
            deliveryCost: number;
            discount: number;
            displayStatus: "PENDING" | "BACKORDERED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED" | "PACKED" | "ON_HOLD" | "WITHDRAWN" | "REFUNDED";
            extendedAfterOutage?: boolean;
            fulfilment?: components["schemas"]["Fulfilment"];
            giftMessage?: string;
            graceEndsAt?: string;
            guestFulfilment?: components["schemas"]["Fulfilment"];
            hold?: "TEST_PAYMENT" | "DISPUTE" | "CHARGEBACK" | "REVIEW" | "BLOCKED_MAILBOX" | "IN_DOUBT" | "SHORT" | "WITHDRAWAL" | "REDIRECTED" | "UNPAID" | "POSTPONED";
            id: string;
            items: components["schemas"]["OrderItemView"][];
            keptForBox?: number;
            lines: components["schemas"]["LineView"][];
            minimumBottles?: number;
            offlinePayment?: components["schemas"]["OfflinePaymentView"];
            otherDiscount: number;
            packedAt?: string;
            paid?: boolean;
            paymentDueAt?: string;
            pickup?: components["schemas"]["PickupView"];
            pickupCode?: string;
            placedAt: string;
            placedBy?: string;
            position?: number;
            postponedUntil?: string;
            promoCode?: string;
            promoCodeLapsed?: boolean;
            reason?: "STOCK_OUT" | "PROMO_CODE_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED" | "SOLD_AT_POS" | "AMOUNT_MISMATCH";
            refunded?: boolean;
            replaces?: string;
            requestedCases?: components["schemas"]["RequestedCase"][];
            saleId?: string;
            savings?: components["schemas"]["OrderSaving"][];
            sentToCellarAt?: string;
            shipment?: components["schemas"]["ShipmentView"];
            status: "PENDING" | "BACKORDERED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
            subtotal: number;
            termsVersion?: string;
            total: number;
            totalLessKeptForBox?: number;
            totalWith?: components["schemas"]["TotalWith"];
            updatedAt: string;
            vat?: number;
        };
        OrderWebhook: {
            data: components["schemas"]["AboutOrder"];
            timestamp: string;
            type: "order.backordered" | "order.payment_requested" | "order.updated" | "order.ready" | "order.collected" | "order.shipped" | "order.delivered" | "order.canceled";
        };
        OwnAllocation: {
            actions: components["schemas"]["ShareActions"];
            cancellationMessage?: string;
            declined: boolean;
            endsAt: string;
            granted: number;
            grantedManually: number;
            items?: components["schemas"]["OwnItem"][];
            message?: string;
            minimumBottles?: number;
            name: string;
            orders: components["schemas"]["ShareOrder"][];
            price: number;
            productId: string;
            quantity: number;
            requested: number;
            saleId: string;
            status: "OPEN" | "GRANTING" | "CLOSED";
            story?: components["schemas"]["SaleStory"];
            taken: number;
        };
        OwnAllocationRequest: {
            actions: components["schemas"]["RequestActions"];
            granted?: number;
            orderId?: string;
            quantity: number;
        };
        OwnCoupon: {
            campaignId: string;
            code: string;
            discount: components["schemas"]["Discount"];
            minimumSubtotal: number;
            revoked: boolean;
            terms: components["schemas"]["PromoCodeTerms"];
            used: boolean;
            usedByOrder?: string;
            validFrom?: string;
            validUntil: string;
        };
        OwnItem: {
            actions: components["schemas"]["RequestActions"];
            cancellationMessage?: string;
            declined: boolean;
            granted: number;
            grantedManually: number;
            orders: components["schemas"]["ShareOrder"][];
            price: number;
            productId: string;
            quantity: number;
            requested: number;
            status: "OPEN" | "GRANTING" | "CLOSED";
            taken: number;
        };
        OwnTerm: {
            de?: string;
            en: string;
            fr?: string;
            id: string;
            kind: "COUNTRY" | "REGION" | "GRAPE" | "FOOD" | "CRITIC";
            ko: string;
            others: string[];
            under?: string;
        };
        Page: {
            number: number;
            size: number;
            totalElements: number;
            totalIsLowerBound?: boolean;
            totalPages: number;
        };
        PageOfAllocationRequestView: {
            content: components["schemas"]["AllocationRequestView"][];
            page: components["schemas"]["Page"];
        };
        PageOfAllocationView: {
            content: components["schemas"]["AllocationView"][];
            page: components["schemas"]["Page"];
        };
        PageOfAnnouncementView: {
            content: components["schemas"]["AnnouncementView"][];
            page: components["schemas"]["Page"];
        };
        PageOfApiKey: {
            content: components["schemas"]["ApiKey"][];
            page: components["schemas"]["Page"];
        };
        PageOfBankTransferView: {
            content: components["schemas"]["BankTransferView"][];
            page: components["schemas"]["Page"];
        };
        PageOfCampaign: {
            content: components["schemas"]["Campaign"][];
            page: components["schemas"]["Page"];
        };
        PageOfDiscountCodeView: {
            content: components["schemas"]["DiscountCodeView"][];
            page: components["schemas"]["Page"];
        };
        PageOfDiscountRuleView: {
            content: components["schemas"]["DiscountRuleView"][];
            page: components["schemas"]["Page"];
        };
        PageOfDuplicatePaymentView: {
            content: components["schemas"]["DuplicatePaymentView"][];
            page: components["schemas"]["Page"];
        };
        PageOfEmailSummary: {
            content: components["schemas"]["EmailSummary"][];
            page: components["schemas"]["Page"];
        };
        PageOfFinding: {
            content: components["schemas"]["Finding"][];
            page: components["schemas"]["Page"];
        };
        PageOfHolder: {
            content: components["schemas"]["Holder"][];
            page: components["schemas"]["Page"];
        };
        PageOfInvoiceView: {
            content: components["schemas"]["InvoiceView"][];
            page: components["schemas"]["Page"];
        };
        PageOfListed: {
            content: components["schemas"]["Listed"][];
            page: components["schemas"]["Page"];
        };
        PageOfListedCustomer: {
            content: components["schemas"]["ListedCustomer"][];
            page: components["schemas"]["Page"];
        };
        PageOfLoggedAction: {
            content: components["schemas"]["LoggedAction"][];
            page: components["schemas"]["Page"];
        };
        PageOfMissingTerm: {
            content: components["schemas"]["MissingTerm"][];
            page: components["schemas"]["Page"];
        };
        PageOfMixedCaseView: {
            content: components["schemas"]["MixedCaseView"][];
            page: components["schemas"]["Page"];
        };
        PageOfMovementView: {
            content: components["schemas"]["MovementView"][];
            page: components["schemas"]["Page"];
        };
        PageOfOfOrder: {
            content: components["schemas"]["OfOrder"][];
            page: components["schemas"]["Page"];
        };
        PageOfOrderView: {
            content: components["schemas"]["OrderView"][];
            page: components["schemas"]["Page"];
        };
        PageOfOwnTerm: {
            content: components["schemas"]["OwnTerm"][];
            page: components["schemas"]["Page"];
        };
        PageOfPastEntry: {
            content: components["schemas"]["PastEntry"][];
            page: components["schemas"]["Page"];
        };
        PageOfPriceChange: {
            content: components["schemas"]["PriceChange"][];
            page: components["schemas"]["Page"];
        };
        PageOfPriceChangeLine: {
            content: components["schemas"]["PriceChangeLine"][];
            page: components["schemas"]["Page"];
        };
        PageOfRefund: {
            content: components["schemas"]["Refund"][];
            page: components["schemas"]["Page"];
        };
        PageOfRelatedEntry: {
            content: components["schemas"]["RelatedEntry"][];
            page: components["schemas"]["Page"];
        };
        PageOfReplenishment: {
            content: components["schemas"]["Replenishment"][];
            page: components["schemas"]["Page"];
        };
        PageOfReturnView: {
            content: components["schemas"]["ReturnView"][];
            page: components["schemas"]["Page"];
        };
        PageOfRoleChange: {
            content: components["schemas"]["RoleChange"][];
            page: components["schemas"]["Page"];
        };
        PageOfSagaView: {
            content: components["schemas"]["SagaView"][];
            page: components["schemas"]["Page"];
        };
        PageOfSaleView: {
            content: components["schemas"]["SaleView"][];
            page: components["schemas"]["Page"];
        };
        PageOfSettingsChange: {
            content: components["schemas"]["SettingsChange"][];
            page: components["schemas"]["Page"];
        };
        PageOfStaffMember: {
            content: components["schemas"]["StaffMember"][];
            page: components["schemas"]["Page"];
        };
        PageOfSuppression: {
            content: components["schemas"]["Suppression"][];
            page: components["schemas"]["Page"];
        };
        PageOfWebhookDelivery: {
            content: components["schemas"]["WebhookDelivery"][];
            page: components["schemas"]["Page"];
        };
        PageOfWinner: {
            content: components["schemas"]["Winner"][];
            page: components["schemas"]["Page"];
        };
        PageOfWithdrawal: {
            content: components["schemas"]["Withdrawal"][];
            page: components["schemas"]["Page"];
        };
        PageOfWithdrawalStatement: {
            content: components["schemas"]["WithdrawalStatement"][];
            page: components["schemas"]["Page"];
        };
        PaidOrders: {
            oldestPaidAt?: string;
            onHold: number;
            packed: number;
            ready: number;
            toPack: number;
        };
        Parcel: {
            trackingNumber: string;
            trackingUrl?: string;
        };
        Participation: {
            attempts: components["schemas"]["Attempt"][];
            cancellationMessage?: string;
            endsAt: string;
            granted: number;
            isOver: boolean;
            name: string;
            opensAt: string;
            orders: components["schemas"]["OrderView"][];
            quantity: number;
            requested: number;
            saleId: string;
            share?: components["schemas"]["OfferedShare"];
        };
        Passkey: {
            createdAt: string;
            credentialId: string;
            id: string;
            lastUsedAt?: string;
            name: string;
        };
        PasskeyAssertion: {
            authenticatorData: string;
            challenge: string;
            clientDataJSON: string;
            credentialId: string;
            signature: string;
            userHandle: string;
        };
        PasskeyChallenge: {
            challenge: string;
            rpId: string;
        };
        PasskeyOptions: {
            algorithms: number[];
            challenge: string;
            rpId: string;
            userHandle: string;
        };
        PasskeyProof: {
            code?: string;
            password?: string;
        };
        PasskeyRemoval: {
            password?: string;
        };
        Password: {
            password: string;
        };
        PasswordAndCode: {
            code: string;
            password: string;
        };
        PasswordResetLinkRequest: {
            email: string;
        };
        PastEntry: {
            at: string;
            customerId: string;
            id: string;
            number?: number;
            orderId?: string;
            outcome: string;
        };
        PaymentDetails: {
            method?: "PROVIDER" | "AT_PICKUP" | "TRANSFER";
            reference?: string;
        };
        PaymentMethodChoice: {
            confirmedAge?: number;
            expectedTotal?: number;
            fulfilment?: components["schemas"]["NewFulfilment"];
            method: "PROVIDER" | "AT_PICKUP" | "TRANSFER";
            termsVersion?: string;
        };
        PaymentMethodForm: {
            groupIds?: string[];
            method: "PROVIDER" | "AT_PICKUP" | "TRANSFER";
        };
        PaymentMethodSales: {
            figures: components["schemas"]["SalesFigures"];
            method: "PROVIDER" | "AT_PICKUP" | "TRANSFER";
        };
        PaymentMethods: {
            account?: components["schemas"]["BankAccount"];
            accountSuspended?: boolean;
            atPickupWithin: string;
            offered: components["schemas"]["OfferedMethod"][];
            onlineMethods: ("CARD" | "PAYPAL" | "KLARNA" | "IDEAL" | "BANCONTACT" | "EPS" | "TWINT")[];
            transferWithin: string;
        };
        PaymentMethodsForm: {
            account?: components["schemas"]["BankAccountForm"];
            accountSuspended?: boolean;
            atPickupWithin: string;
            offered: components["schemas"]["PaymentMethodForm"][];
            onlineMethods?: string[];
            transferWithin: string;
        };
        PaymentQrCode: {
            amount: number;
            image: string;
        };
        PaymentSession: {
            amount: number;
            parameters?: {
                [key: string]: string;
            };
            url: string;
        };
        PaymentWebhook: {
            data: components["schemas"]["AboutMoney"];
            timestamp: string;
            type: "payment.completed" | "payment.disputed" | "payment.charged_back";
        };
        Pending: {
            attempts: number;
            commandId: string;
            direction: "FORWARD" | "COMPENSATE";
            step: string;
        };
        PendingOrders: {
            orders: number;
        };
        PickupForm: {
            collectWithin: string;
            offered: boolean;
            stores: components["schemas"]["StoreForm"][];
        };
        PickupOffer: {
            collectWithin: string;
            offered: boolean;
            removedStores: components["schemas"]["PickupStore"][];
            stores: components["schemas"]["PickupStore"][];
        };
        PickupPayment: {
            amount: number;
            id: string;
            means: "CASH" | "CARD" | "TRANSFER";
        };
        PickupStore: {
            address: components["schemas"]["LocalizedText"];
            closed: boolean;
            hours: components["schemas"]["LocalizedText"];
            id: string;
            licence: string;
            name: components["schemas"]["LocalizedText"];
        };
        PickupView: {
            collectBy: string;
            collectedAt?: string;
            handedOverBy?: string;
            storeId: string;
            withoutCode?: boolean;
        };
        Place: {
            storeId?: string;
        };
        PlacePreview: {
            valid: boolean;
            zone?: number;
        };
        PoolAudit: {
            database: components["schemas"]["Side"];
            drift: number;
            poolId: string;
            quantity: number;
            redis: components["schemas"]["Side"];
        };
        PoolSecond: {
            at: string;
            counts: {
                [key: string]: number;
            };
        };
        PoolStatistics: {
            series: components["schemas"]["PoolSecond"][];
            totals: {
                [key: string]: number;
            };
        };
        PosSaleSources: {
            free: number;
            paidOrders: components["schemas"]["FromOrder"][];
            sales: components["schemas"]["FromSale"][];
            unknown: number;
            unpaidOrders: components["schemas"]["FromOrder"][];
        };
        PostalCodeRange: {
            first: string;
            last: string;
        };
        PostalCodeReading: {
            level?: "PREFIX" | "AREA" | "DISTRICT" | "SECTOR";
            range?: components["schemas"]["PostalCodeRange"];
            typed: string;
        };
        Postponement: {
            shipNotBefore: string;
        };
        PreviewView: {
            action: "RETRY" | "CANCEL" | "PAUSE" | "RESUME";
            laterCompensations: string[];
            orderId: string;
            paused: boolean;
            pendingCommand?: components["schemas"]["Pending"];
            reason?: "STOCK_OUT" | "PROMO_CODE_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED" | "SOLD_AT_POS" | "AMOUNT_MISMATCH";
            sends: components["schemas"]["MessageView"][];
            state: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED";
            version: number;
        };
        PriceChange: {
            appliedAt?: string;
            appliedBy?: string;
            changed: number;
            createdAt: string;
            createdBy: string;
            id: string;
            kept: number;
            rule: components["schemas"]["PriceRule"];
            skipped: number;
            status: "PREVIEW" | "APPLIED" | "UNDONE";
            undone: number;
            undoneAt?: string;
            undoneBy?: string;
        };
        PriceChangeLine: {
            currentPrice?: number;
            inSale: boolean;
            newPrice?: number;
            oldPrice: number;
            outcome: "PLANNED" | "UNCHANGED" | "TOO_LOW" | "TOO_HIGH" | "APPLIED" | "CHANGED_MEANWHILE" | "UNDONE" | "KEPT";
            productId: string;
            status?: "DRAFT" | "PUBLISHED" | "ARCHIVED";
            title: components["schemas"]["LocalizedText"];
        };
        PriceNote: {
            includesVat: boolean;
            plusDelivery: boolean;
        };
        PriceQuote: {
            items: components["schemas"]["QuotedItem"][];
            lines: components["schemas"]["QuotedLine"][];
            next?: components["schemas"]["NextDiscount"];
            promoCodes: components["schemas"]["QuotedPromoCode"][];
            saving: number;
            savings: components["schemas"]["NamedSaving"][];
            subtotal: number;
            total: number;
            vat: number;
        };
        PriceQuoteRequest: {
            cases?: components["schemas"]["PriceQuoteRequestCase"][];
            deliveryCost?: number;
            lines: components["schemas"]["PriceQuoteRequestLine"][];
            promoCodes?: components["schemas"]["PriceQuoteRequestCode"][];
            vatPercent?: number;
        };
        PriceQuoteRequestCase: {
            caseId: string;
            quantity: number;
        };
        PriceQuoteRequestCode: {
            code: string;
            fullPriceOnly: boolean;
            max?: number;
            minimumSubtotal: number;
            percent: number;
            wines: components["schemas"]["WineSelection"];
        };
        PriceQuoteRequestLine: {
            productId: string;
            quantity: number;
            unitPrice?: number;
        };
        PriceRule: {
            amount?: number;
            ending?: number;
            perBottle?: boolean;
            percent?: number;
            roundTo?: number;
        };
        Problem: {
            code: string;
            detail?: string;
            errors?: {
                field?: string;
                message?: string;
            }[];
            instance?: string;
            status: number;
            title?: string;
            type?: string;
        };
        Product: {
            abv: number | null;
            advertised: boolean;
            allergens: string | null;
            allergensDe?: string | null;
            allergensFr?: string | null;
            allergensKo: string | null;
            available: number;
            barcode: string | null;
            barcodeOnCase: boolean | null;
            bottleMl: number;
            carbohydrate: number | null;
            country: string;
            description: string | null;
            descriptionDe?: string | null;
            descriptionFr?: string | null;
            descriptionKo: string | null;
            energyKcal: number | null;
            energyKj: number | null;
            facts: components["schemas"]["Fact"][];
            featured: boolean;
            forSale: boolean;
            grapes: string[];
            id: string;
            ingredients: string | null;
            ingredientsDe?: string | null;
            ingredientsFr?: string | null;
            ingredientsKo: string | null;
            localized: components["schemas"]["Localized"];
            lwin: string | null;
            missingFoodInformation: ("ALLERGENS" | "ALCOHOL" | "RESPONSIBLE_BUSINESS" | "INGREDIENTS" | "ENERGY" | "NUTRIENTS")[];
            name: string;
            nameDe?: string | null;
            nameFr?: string | null;
            nameKo: string | null;
            nonVintage: boolean;
            packSize: number;
            pairings: string[];
            photo: string | null;
            photos: string[];
            price: number;
            priceBefore: number | null;
            producer: string;
            producerDe?: string | null;
            producerFr?: string | null;
            producerKo: string | null;
            region: string;
            responsibleBusiness: string | null;
            scores: components["schemas"]["Score"][];
            sku: string | null;
            status: "DRAFT" | "PUBLISHED" | "ARCHIVED";
            sugars: number | null;
            tastingNote: string | null;
            tastingNoteDe?: string | null;
            tastingNoteFr?: string | null;
            tastingNoteKo: string | null;
            title: string;
            titleDe?: string;
            titleFr?: string;
            titleKo: string;
            type: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS";
            vintage: number | null;
            waiting: number;
        };
        ProductChange: {
            abv?: number | null;
            adManagerEmail?: string | null;
            advertised?: boolean;
            allergens?: string | null;
            allergensDe?: string | null;
            allergensFr?: string | null;
            allergensKo?: string | null;
            barcode?: string | null;
            barcodeOnCase?: boolean | null;
            bottleMl?: number;
            carbohydrate?: number | null;
            country?: string;
            description?: string | null;
            descriptionDe?: string | null;
            descriptionFr?: string | null;
            descriptionKo?: string | null;
            energyKcal?: number | null;
            energyKj?: number | null;
            facts?: components["schemas"]["Fact"][];
            featured?: boolean;
            forSale?: boolean;
            grapes?: string[];
            ingredients?: string | null;
            ingredientsDe?: string | null;
            ingredientsFr?: string | null;
            ingredientsKo?: string | null;
            lwin?: string | null;
            name?: string;
            nameDe?: string | null;
            nameFr?: string | null;
            nameKo?: string | null;
            nonVintage?: boolean;
            packSize?: number;
            pairings?: string[];
            price?: number;
            priceBefore?: number | null;
            producer?: string;
            producerDe?: string | null;
            producerFr?: string | null;
            producerKo?: string | null;
            region?: string | null;
            reorderPoint?: number | null;
            reorderQuantity?: number | null;
            responsibleBusiness?: string | null;
            scores?: components["schemas"]["Score"][];
            sku?: string | null;
            status?: "DRAFT" | "PUBLISHED" | "ARCHIVED";
            stockManagerEmail?: string | null;
            sugars?: number | null;
            tastingNote?: string | null;
            tastingNoteDe?: string | null;
            tastingNoteFr?: string | null;
            tastingNoteKo?: string | null;
            type?: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS";
            vintage?: number | null;
        };
        ProductsChange: {
            change: components["schemas"]["ProductChange"];
            ids: string[];
        };
        Profile: {
            adult: boolean;
            correctionsLeft?: number;
            createdAt: string;
            email: string;
            emailConfirmed: boolean;
            grade: "STANDARD" | "VIP";
            groups?: string[];
            guest?: boolean;
            id: string;
            importedAddress?: components["schemas"]["ImportedAddress"];
            locale: "ko" | "en" | "de" | "fr";
            localeIsDefault?: boolean;
            marketingConsentAt?: string;
            name: string;
            passwordless?: boolean;
            role: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ACCOUNTING" | "ADMIN";
            unclaimed?: boolean;
        };
        PromoCodeTerms: {
            fullPriceOnly: boolean;
            max?: number;
            percent: number;
            wines: components["schemas"]["WineSelection"];
        };
        ProviderCode: {
            code: string;
            state: string;
        };
        ProviderLink: {
            linkedAt: string;
            provider: string;
            subject: string;
        };
        ProviderLogin: {
            email?: string;
            name?: string;
            outcome: "LOGGED_IN" | "ADDRESS_KNOWN" | "UNKNOWN";
        };
        ProviderPage: {
            url: string;
        };
        ProviderSignUp: {
            email: string;
            locale: "ko" | "en" | "de" | "fr";
            marketing?: boolean;
            name: string;
        };
        ProviderStatus: {
            detail?: string;
            provider: string;
            state: "WORKS" | "NOT_SET_UP" | "KEY_REJECTED" | "NO_RESPONSE";
            webhookReceived?: boolean;
        };
        QuantityQuestion: {
            answer?: "POINT" | "COMMA";
            example: string;
            withComma: number;
            withPoint: number;
        };
        QuoteView: {
            deliveryCostAdded: number;
            discountLost: number;
            lostSavings?: components["schemas"]["OrderSaving"][];
            promoCodeDiscount?: number;
            promoCodeLost: number;
            refund: number;
            savingLost: number;
            shortfall: number;
            total: number;
        };
        QuotedItem: {
            afterSaving?: number;
            amount: number;
            id: string;
        };
        QuotedLine: {
            amount: number;
            fullPrice: boolean;
            productId: string;
        };
        QuotedPromoCode: {
            code: string;
            discount: number;
            problem?: "BELOW_MINIMUM" | "NO_ELIGIBLE_WINE" | "FULL_PRICE_ONLY";
            total: number;
            vat: number;
        };
        RaisedLimit: {
            bottlesMax: number;
            setAt: string;
            setBy: string;
        };
        ReadingOption: {
            highest?: string;
            lowest?: string;
            value: string;
        };
        ReadingQuestion: {
            answer?: string;
            id: string;
            kind: "DECIMAL_MARK" | "UNIT" | "PRICE_PER" | "WORD" | "VAT" | "CASE_SIZE" | "HEADINGS" | "PROPOSED_TYPES";
            options: components["schemas"]["ReadingOption"][];
            rows: number;
            word?: string;
        };
        Reason: {
            message?: string;
            reason: string;
        };
        Receipt: {
            receipt: string;
        };
        ReceiptPreview: {
            acceptable: boolean;
            deductionMax: number;
            deferred: number;
            quote: components["schemas"]["QuoteView"];
        };
        ReceivedLine: {
            id: string;
            quantity?: number;
            reason?: "CHANGED_MIND" | "DAMAGED" | "FAULTY" | "WRONG_WINE";
            restock: boolean;
        };
        RecentAddress: {
            address: components["schemas"]["Address"];
            id: string;
            note?: string;
            own: boolean;
        };
        Recipients: {
            addresses: string[];
        };
        RecordedNote: {
            at: string;
            text: string;
        };
        RecoveryCodes: {
            recoveryCodes: string[];
        };
        RefreshToken: {
            refreshToken: string;
        };
        Refund: {
            amount: number;
            attempt: number;
            dueAt?: string;
            error?: string;
            id: string;
            orderId: string;
            requestedAt: string;
            settledBy?: string;
            settlement?: string;
            since: string;
            state: "REQUESTED" | "ACCEPTED" | "HELD" | "FAILED" | "DUE" | "REFUNDED" | "SETTLED" | "SET_OFF" | "CHARGED_BACK";
        };
        RefundLine: {
            name?: string;
            productId: string;
            quantity: number;
        };
        RefundTotal: {
            amount: number;
            delivery: number;
        };
        RefundView: {
            amount: number;
            delivery?: number;
            id: string;
            lines: components["schemas"]["RefundLine"][];
            message?: string;
            reason?: string;
            refundedAt?: string;
            requestedAt: string;
            runningTotal?: components["schemas"]["RefundTotal"];
            settlement?: string;
            state: "REQUESTED" | "ACCEPTED" | "HELD" | "FAILED" | "DUE" | "REFUNDED" | "SETTLED" | "SET_OFF" | "CHARGED_BACK";
            status: "PENDING" | "REFUNDED";
        };
        RefundWebhook: {
            data: components["schemas"]["AboutMoney"];
            timestamp: string;
            type: "refund.completed" | "refund.failed";
        };
        RegionForm: {
            confirmedAmounts?: string;
            country: string;
            currency: string;
            vatPercent?: number;
            withdrawalDays: number;
            zone: string;
        };
        Reinstatement: {
            payment?: components["schemas"]["LatePayment"];
        };
        RelatedEntry: {
            customerId: string;
            email?: string;
            excludedBy?: string;
            group: number;
            groupSize: number;
            name?: string;
            shared: ("MAILBOX" | "PHONE" | "ADDRESS" | "CARD")[];
        };
        RemarkedRow: {
            incomplete?: boolean;
            remarks: components["schemas"]["ImportRemark"][];
            row: number;
            wine: string;
        };
        RemindedRelease: {
            saleId: string;
        };
        RepairRun: {
            at: string;
            by: string;
            name: string;
        };
        RepairStep: {
            amount?: number;
            text: components["schemas"]["LocalizedText"];
        };
        Replenishment: {
            attempts: number;
            createdAt: string;
            id: string;
            lastError?: string;
            productId: string;
            quantity: number;
            status: "OPEN" | "ORDERED" | "FULFILLED" | "FAILED";
            updatedAt: string;
        };
        ReportCounts: {
            customers: number;
            sales: number;
            wines: number;
        };
        ReportedSale: {
            allocation: boolean;
            name: string;
            saleId: string;
        };
        RequestActions: {
            requestMore: components["schemas"]["ActionView"];
            withdrawRequest: components["schemas"]["ActionView"];
        };
        RequestedCase: {
            caseId: string;
            quantity: number;
        };
        RequestedLine: {
            productId: string;
            quantity: number;
        };
        RequiredNotice: {
            display: "TEXT" | "BANNER" | "EXPANDABLE";
            kind: "LEGAL_GUARANTEE" | "SALE_TO_MINORS" | "HEALTH_WARNING";
        };
        Reset: {
            password: string;
            token: string;
        };
        RestockSubscription: {
            subscribed: boolean;
        };
        ReturnCancellation: {
            lineIds: string[];
        };
        ReturnItem: {
            caseId?: string;
            caseName?: components["schemas"]["LocalizedText"];
            name?: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            packSize?: number;
            productId?: string;
            quantity: number;
            wines?: components["schemas"]["ReturnItemWine"][];
        };
        ReturnItemWine: {
            name?: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            productId: string;
            quantity: number;
        };
        ReturnPart: {
            deduction: number;
            items: components["schemas"]["ReturnItem"][];
            lines: components["schemas"]["Withdrawal"][];
            refundedInAdvance: boolean;
            settledAt?: string;
            status: "REQUESTED" | "REFUNDED" | "ENDED";
            waived: number;
        };
        ReturnReceipt: {
            close?: boolean;
            deduction?: number;
            lines: components["schemas"]["ReceivedLine"][];
            message?: string;
        };
        ReturnRejection: {
            lineIds: string[];
            message?: string;
        };
        ReturnView: {
            deferred: number;
            dispatched: boolean;
            id: string;
            orderId: string;
            parts: components["schemas"]["ReturnPart"][];
            requestedAt: string;
        };
        ReviewGroup: {
            orders: components["schemas"]["ReviewedOrder"][];
            shared: ("MAILBOX" | "PHONE" | "ADDRESS" | "CARD")[];
        };
        ReviewedOrder: {
            address?: components["schemas"]["Address"];
            clearedBy?: string;
            customerId: string;
            email?: string;
            held: boolean;
            id: string;
            name?: string;
            quantity: number;
            status: "PENDING" | "BACKORDERED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
        };
        RoleChange: {
            at: string;
            changedBy: string;
            changedByEmail?: string;
            email?: string;
            from: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ACCOUNTING" | "ADMIN";
            id: string;
            to: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ACCOUNTING" | "ADMIN";
            userId: string;
        };
        Round: {
            chainHash: string;
            genesisTime: number;
            period: number;
            publicKey: string;
            round: number;
            scheme: string;
        };
        Safeguards: {
            boughtBefore?: boolean;
            confirmedBefore?: string;
            lotteryWindow?: string;
            reviewed?: boolean;
        };
        SagaLine: {
            left?: number;
            name?: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            productId: string;
            quantity: number;
        };
        SagaShortage: {
            available: number;
            name?: string;
            nameDe?: string;
            nameFr?: string;
            nameKo?: string;
            productId: string;
            requested: number;
        };
        SagaSummary: {
            minutes: components["schemas"]["Minute"][];
            open: components["schemas"]["Open"][];
            undecided: number;
        };
        SagaView: {
            createdAt: string;
            customerId: string;
            definitionVersion: number;
            dueAt?: string;
            lines: components["schemas"]["SagaLine"][];
            log?: components["schemas"]["LogView"][];
            orderId: string;
            paused: boolean;
            pendingCommand?: components["schemas"]["Pending"];
            promoCodeProblem?: "UNKNOWN" | "NOT_OWNER" | "USED" | "EXPIRED" | "NOT_YET_VALID" | "BELOW_MINIMUM" | "EMAIL_NOT_CONFIRMED" | "NO_ELIGIBLE_WINE";
            reason?: "STOCK_OUT" | "PROMO_CODE_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED" | "SOLD_AT_POS" | "AMOUNT_MISMATCH";
            shortages?: components["schemas"]["SagaShortage"][];
            since: string;
            state: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED";
            stuckReason?: string;
            updatedAt: string;
            version: number;
        };
        SaleCancellationView: {
            cancelled: number;
            finished: boolean;
            message: string;
            notified: number;
            open: number;
            requestedAt: string;
            sent: string[];
        };
        SaleEarnings: {
            figures: components["schemas"]["SalesFigures"];
            sale: components["schemas"]["ReportedSale"];
        };
        SaleItem: {
            cancellationMessage?: string;
            missing?: number;
            perCustomer: number;
            price?: number;
            productId: string;
            quantity: number;
            remaining: number;
            status: "SCHEDULED" | "OPEN" | "SOLD_OUT" | "PAUSED" | "CLOSED";
            tiers?: components["schemas"]["Tier"][];
            unpaid?: number;
            waiting: number;
        };
        SalePatch: {
            arrivalsPerSecond?: number | null;
            ballot?: components["schemas"]["BallotForm"];
            endsAt?: string;
            hasWaitlist?: boolean;
            items?: components["schemas"]["NewSaleItem"][];
            message?: string | null;
            minimumBottles?: number | null;
            name?: string;
            paymentMethods?: components["schemas"]["PaymentMethodForm"][] | null;
            paymentWindow?: string | null;
            perCustomer?: number;
            price?: number | null;
            productId?: string;
            quantity?: number;
            safeguards?: components["schemas"]["Safeguards"] | null;
            startsAt?: string;
            tiers?: components["schemas"]["Tier"][] | null;
        };
        SaleProgress: {
            endsAt: string;
            items: components["schemas"]["ItemProgress"][];
            opensAt: string;
            productId: string;
            quantity: number;
            release: boolean;
            saleId: string;
            stage: "SCHEDULED" | "OPEN" | "SOLD_OUT" | "ENDED" | "CANCELED";
        };
        SaleStory: {
            picture?: string;
            text?: components["schemas"]["LocalizedText"];
        };
        SaleView: {
            arrivalsPerSecond?: number;
            available?: number;
            ballot?: components["schemas"]["BallotView"];
            cancellationMessage?: string;
            endsAt: string;
            hasWaitlist: boolean;
            id: string;
            items?: components["schemas"]["SaleItem"][];
            kind?: "RELEASE" | "ALLOCATION" | "BALLOT";
            lotteryHash?: string;
            minimumBottles?: number;
            missing?: number;
            name: string;
            now: string;
            paymentMethods?: components["schemas"]["OfferedMethod"][];
            paymentWindow?: string;
            perCustomer: number;
            price: number | null;
            productId: string;
            quantity: number;
            reason?: string;
            remaining: number;
            safeguards?: components["schemas"]["Safeguards"];
            startsAt: string;
            status: "SCHEDULED" | "OPEN" | "SOLD_OUT" | "PAUSED" | "CLOSED";
            tiers?: components["schemas"]["Tier"][];
            totals?: number[];
            unpaid?: number;
            waiting: number;
        };
        SaleWebhook: {
            data: components["schemas"]["SaleProgress"];
            timestamp: string;
            type: "sale.changed";
        };
        Sales: {
            orders: number;
            paid: number;
            returned: number;
        };
        SalesFigures: {
            bottles: number;
            discounts: number;
            gross: number;
            net: number;
            orders: number;
            paid: number;
            returned: number;
            units: number;
            vat: number;
        };
        SalesReport: {
            counts: components["schemas"]["ReportCounts"];
            customers: components["schemas"]["CustomerSales"][];
            days: components["schemas"]["DaySales"][];
            delivery: components["schemas"]["SalesFigures"];
            from?: string;
            methods: components["schemas"]["PaymentMethodSales"][];
            other: components["schemas"]["SalesFigures"];
            outsideSales: components["schemas"]["SalesFigures"];
            sale?: components["schemas"]["ReportedSale"];
            sales: components["schemas"]["SaleEarnings"][];
            total: components["schemas"]["SalesFigures"];
            until?: string;
            wines: components["schemas"]["WineSales"][];
        };
        SavedChoices: {
            addresses: components["schemas"]["RecentAddress"][];
            confirmedAge?: number;
            fulfilmentType?: "PICKUP" | "DELIVERY";
            method?: "PROVIDER" | "AT_PICKUP" | "TRANSFER";
            storeId?: string;
            unpaidOrderId?: string;
        };
        Score: {
            critic: string;
            outOf?: number;
            points: number;
        };
        Second: {
            at: string;
        } & {
            [key: string]: number;
        };
        SettingsChange: {
            after: {
                [key: string]: unknown;
            };
            at: string;
            before?: {
                [key: string]: unknown;
            };
            changedBy: string;
            changedByName: string;
            section: "OPENING" | "BRANDING" | "MERCHANT" | "REGION" | "TERMS" | "PRIVACY" | "NOTICES" | "CONTENT" | "DELIVERY" | "PICKUP" | "VAT" | "INVOICES" | "TIMES_TO_PAY" | "LIMITS" | "AGE" | "LANGUAGES" | "PAYMENT_METHODS";
            version: number;
        };
        SettingsView: {
            countries: string[];
            lastChanges: components["schemas"]["SettingsChange"][];
            proposals: components["schemas"]["CountryRules"][];
            regionFixed: boolean;
            requiredNotices: components["schemas"]["RequiredNotice"][];
            settings: components["schemas"]["ShopSettings"];
        };
        Settlement: {
            settlement: string;
        };
        ShareActions: {
            leave: components["schemas"]["ActionView"];
            order: components["schemas"]["ActionView"];
            requestMore: components["schemas"]["ActionView"];
            withdrawRequest: components["schemas"]["ActionView"];
        };
        ShareOrder: {
            orderId: string;
            paid: boolean;
            quantity: number;
        };
        ShareView: {
            declined: boolean;
            granted: number;
            grantedManually: number;
            orders: components["schemas"]["ShareOrder"][];
            quantity: number;
            requested: number;
            taken: number;
        };
        ShipmentView: {
            carrier: string;
            parcels: components["schemas"]["Parcel"][];
            trackingNumber: string;
        };
        ShippedVolume: {
            bottles: number;
            bottlesWithoutSize: number;
            litres: number;
        };
        ShopLanguages: {
            offered: ("ko" | "en" | "de" | "fr")[];
        };
        ShopRegion: {
            country: string;
            currency: string;
            withdrawalDays: number;
            zone: string;
        };
        ShopSettings: {
            age: components["schemas"]["AgeRule"];
            branding: components["schemas"]["Branding"];
            content: components["schemas"]["ContentPages"];
            delivery: components["schemas"]["DeliveryOffer"];
            invoices: components["schemas"]["Invoicing"];
            languages: components["schemas"]["ShopLanguages"];
            limits: components["schemas"]["CustomerLimits"];
            merchant: components["schemas"]["Merchant"];
            notices: components["schemas"]["LegalNotices"];
            opening: components["schemas"]["Opening"];
            paymentMethods: components["schemas"]["PaymentMethods"];
            pickup: components["schemas"]["PickupOffer"];
            region: components["schemas"]["ShopRegion"];
            texts: components["schemas"]["LegalTexts"];
            timesToPay: components["schemas"]["TimesToPay"];
            vat: components["schemas"]["Vat"];
            version: number;
        };
        ShopView: {
            accent?: string;
            address?: string;
            ageToConfirm?: number;
            businessNumber?: string;
            colours?: {
                [key: string]: string;
            };
            country: string;
            currency: string;
            currencyDigits: number;
            email?: string;
            ingredientsFromVintage?: number;
            intro?: components["schemas"]["LocalizedText"];
            invoices?: boolean;
            languages?: ("ko" | "en" | "de" | "fr")[];
            logo?: string;
            mailOrderNumber?: string;
            name?: string;
            notices?: components["schemas"]["NoticeView"][];
            open: boolean;
            pages?: components["schemas"]["ContentLink"][];
            paymentMethods?: ("PROVIDER" | "AT_PICKUP" | "TRANSFER")[];
            phone?: string;
            picture?: string;
            priceNote?: components["schemas"]["PriceNote"];
            pricePerLitre: boolean;
            privacy: string;
            representative?: string;
            shopName: string;
            terms: string;
            trial: boolean;
            vatNumber?: string;
            withdrawalDays: number;
            withdrawalForm?: boolean;
            zone: string;
        };
        ShortOrder: {
            missing: number;
            orderId: string;
            quantity: number;
        };
        ShortText: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        Side: {
            epoch: number;
            free: number;
            held: number;
            inFlight: number;
            sold: number;
            waiting: number;
            withdrawn: number;
        };
        SignUp: {
            email: string;
            locale?: "ko" | "en" | "de" | "fr";
            marketing?: boolean;
            name: string;
            password: string;
            proof?: string;
        };
        SkuLookup: {
            ids: string[];
        };
        Spending: {
            lastOrderAt?: string;
            orders: number;
            spent: number;
        };
        StaffAction: {
            at: string;
            by: string;
            packing?: "SENT_TO_CELLAR" | "TAKEN_FROM_CELLAR" | "PACKED" | "UNPACKED";
            refund?: number;
            status: "PENDING" | "BACKORDERED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
            subject: "STATUS" | "REFUND" | "WITHDRAWAL" | "PAYMENT" | "DETAILS";
        };
        StaffMember: {
            email: string;
            id: string;
            name: string;
            role: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ACCOUNTING" | "ADMIN";
            status: "INVITED" | "ACTIVE";
            twoFactor?: boolean;
        };
        Start: {
            confirmedAge?: number;
            fulfilment?: components["schemas"]["NewFulfilment"];
            opensWindow?: boolean;
            termsVersion?: string;
        };
        State: {
            on: boolean;
            required?: boolean;
        };
        StatementAcceptance: {
            orderNumber: string;
        };
        StatementQuestion: {
            answer?: "CREDIT" | "BOOKED" | "DEBIT" | "PENDING" | "REVERSAL" | "SKIP";
            column: string;
            id: string;
            options: ("CREDIT" | "BOOKED" | "DEBIT" | "PENDING" | "REVERSAL" | "SKIP")[];
            required: boolean;
            rows: number;
            subject: "AMOUNT" | "VALUE" | "ROW";
            value: string;
        };
        StatementQuestions: {
            questions: components["schemas"]["StatementQuestion"][];
        };
        StatementReceipt: {
            receivedAt: string;
        };
        StatisticsView: {
            series: components["schemas"]["Second"][];
        } & {
            [key: string]: number;
        };
        StockLineResult: {
            line: number;
            number: string;
            outcome: "RECORDED" | "ALREADY_RECORDED" | "SUPERSEDED" | "CONFLICT" | "UNKNOWN" | "AMBIGUOUS" | "INVALID";
            productId?: string;
            unreadable?: components["schemas"]["UnreadableCell"];
        };
        StockReceipt: {
            quantity: number;
            reference: string;
            saleId?: string;
        };
        StockShortage: {
            missing: number;
            name: string;
            orders: components["schemas"]["ShortOrder"][];
            productId: string;
        };
        StockUpdate: {
            at?: string;
            kind: "DIFFERENCES" | "DELIVERIES" | "COUNT";
            lines: components["schemas"]["StockUpdateLine"][];
            reference?: string;
        };
        StockUpdateLine: {
            barcode?: string;
            productId?: string;
            quantity: number;
            sku?: string;
        };
        StockUpdateResult: {
            lines: components["schemas"]["StockLineResult"][];
            replacesFile: boolean;
            wines: components["schemas"]["WineStockChange"][];
        };
        StockView: {
            allotted: number;
            available: number;
            drift: number;
            firstBackorderId?: string;
            firstBackorderQuantity?: number;
            held: number;
            keptForBackorders: number;
            missing: number;
            movementsTotal: number;
            onHand: number;
            productId: string;
            waiting: number;
        };
        StockWebhook: {
            data: components["schemas"]["WineStock"];
            timestamp: string;
            type: "stock.changed";
        };
        Store: {
            address: components["schemas"]["LocalizedText"];
            closed: boolean;
            hours: components["schemas"]["LocalizedText"];
            id: string;
            licence: string;
            name: components["schemas"]["LocalizedText"];
            removed: boolean;
        };
        StoreForm: {
            address: components["schemas"]["ShortText"];
            closed: boolean;
            hours: components["schemas"]["ShortText"];
            id: string;
            licence: string;
            name: components["schemas"]["ShortText"];
        };
        StoredAmount: {
            amount: number;
            kind: "DELIVERY_COST" | "FREE_DELIVERY_FROM" | "DISCOUNT" | "DISCOUNT_MAX" | "MINIMUM_SUBTOTAL" | "SALE_PRICE" | "CASE_PRICE" | "WINE_PRICE" | "FORMER_PRICE";
            name: string;
        };
        StoryForm: {
            picture?: string;
            text?: components["schemas"]["StoryText"];
        };
        StoryText: {
            de?: string;
            en?: string;
            fr?: string;
            ko?: string;
        };
        SubscribedProduct: {
            productId: string;
        };
        SubscriptionRequest: {
            email: string;
            locale?: "ko" | "en" | "de" | "fr";
            saleId?: string;
        };
        SubscriptionToken: {
            locale?: "ko" | "en" | "de" | "fr";
            token: string;
        };
        SuggestedList: {
            rows: components["schemas"]["SuggestedShare"][];
            rule: string;
        };
        SuggestedShare: {
            email: string;
            name: string;
            quantities?: number[];
            quantity: number;
            spent: number;
        };
        Suggestions: {
            terms: components["schemas"]["Term"][];
            wines: components["schemas"]["Product"][];
        };
        Suppression: {
            address: string;
            cause: "BOUNCE" | "COMPLAINT";
            detail: string;
            id: string;
            liftedAt?: string;
            liftedBy?: string;
            liftedReason?: string;
            notificationId?: string;
            since: string;
        };
        SuppressionLift: {
            reason: string;
        };
        Term: {
            de?: string;
            en: string;
            fr?: string;
            ko: string;
        };
        Terms: {
            countries: components["schemas"]["Term"][];
            critics: components["schemas"]["Term"][];
            foods: components["schemas"]["Term"][];
            grapes: components["schemas"]["Term"][];
            regions: components["schemas"]["Term"][];
        };
        TestWebhook: {
            data: components["schemas"]["AboutTest"];
            timestamp: string;
            type: "webhook.test";
        };
        Tier: {
            grade?: "STANDARD" | "VIP";
            groupId?: string;
            opensAt: string;
            perCustomer?: number;
            quantity?: number;
        };
        TimelineEntry: {
            amount?: number;
            at: string;
            bottles?: number;
            code: "ORDER_PLACED" | "ORDER_OVERDUE" | "CANCELLATION_REQUESTED" | "SOLD_AT_POS" | "ORDER_CANCELLED" | "ORDER_PARTIALLY_CANCELLED" | "ORDER_IS_REPLACEMENT" | "STOCK_RESERVED" | "BACKORDERED" | "BACKORDER_FILLED" | "STOCK_REJECTED" | "STOCK_RELEASED" | "STOCK_COMMITTED" | "STOCK_LOST" | "COUPON_REDEEMED" | "PROMO_CODE_REJECTED" | "COUPON_RETURNED" | "PAYMENT_REQUESTED" | "PAYMENT_EXTENDED" | "PAYMENT_TIMED_OUT" | "PAYMENT_AUTHORIZED" | "PAYMENT_CAPTURED" | "NOTHING_TO_PAY" | "PAYMENT_REFUNDED" | "PAYMENT_CHARGED_BACK" | "REFUND_FAILED" | "PAY_AT_PICKUP_CHOSEN" | "PAY_BY_TRANSFER_CHOSEN" | "MONEY_RECEIVED" | "MONEY_REPAID" | "MONEY_CORRECTED" | "OFFLINE_PAYMENT_ACCEPTED" | "OFFLINE_PAYMENT_COMPLETED" | "OFFLINE_PAYMENT_REFUNDED" | "ADDRESS_CHANGED" | "ADDRESS_CHANGED_BY_STAFF" | "ADDED_TO_BOX" | "SHIPPED" | "SHIPMENT_CORRECTED" | "SHIPMENT_UNDONE" | "DELIVERED" | "DELIVERY_UNDONE" | "PICKUP_READY" | "PICKUP_EXTENDED" | "PICKUP_WITHDRAWN" | "PICKUP_STORE_RELOCATED" | "COLLECTED" | "WITHDRAWAL_REQUESTED" | "WITHDRAWAL_REJECTED" | "WITHDRAWAL_NOT_REFUNDED" | "WITHDRAWAL_CANCELLED";
            data: {
                [key: string]: unknown;
            };
            detail: string;
            outcome: "DONE" | "WAITING" | "REJECTED" | "ENDED";
            reason?: "STOCK_OUT" | "PROMO_CODE_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED" | "SOLD_AT_POS" | "AMOUNT_MISMATCH";
            step: string;
            superseded?: boolean;
        };
        TimesToPay: {
            paymentWindow: string;
            unattendedPaymentWindow: string;
        };
        TimesToPayForm: {
            paymentWindow: string;
            unattendedPaymentWindow: string;
        };
        Today: {
            day: string;
            inShop: components["schemas"]["PaidOrders"];
            sales: components["schemas"]["Sales"];
            yesterday: components["schemas"]["Sales"];
        };
        TokenPair: {
            accessToken: string;
            expiresIn: number;
            refreshToken: string;
            tokenType: string;
        };
        TotalWith: {
            delivery: number;
            pickup: number;
        };
        TransferAssignment: {
            accept?: "PAYS" | "TOO_LITTLE" | "TOO_MUCH" | "ALREADY_PAID" | "TOO_LATE" | "POSSIBLE_DUPLICATE" | "REVERSED" | "TEXTS_DIFFER" | "OWN_UPLOAD";
            orderId: string;
        };
        TransferConfirmation: {
            accept?: "PAYS" | "TOO_LITTLE" | "TOO_MUCH" | "ALREADY_PAID" | "TOO_LATE" | "POSSIBLE_DUPLICATE" | "REVERSED" | "TEXTS_DIFFER" | "OWN_UPLOAD";
            id: string;
            orderId: string;
        };
        TransferConfirmations: {
            transfers: components["schemas"]["TransferConfirmation"][];
        };
        TransferDismissals: {
            ids: string[];
        };
        TransferResult: {
            effect?: "PAYS" | "TOO_LITTLE" | "TOO_MUCH" | "ALREADY_PAID" | "TOO_LATE" | "POSSIBLE_DUPLICATE" | "REVERSED" | "TEXTS_DIFFER" | "OWN_UPLOAD";
            id: string;
            result: "DONE" | "UNCHANGED" | "CHANGED" | "NOT_ACCEPTED" | "NOT_COUNTED" | "NO_OFFLINE_PAYMENT" | "TOO_MANY_ENTRIES" | "OWN_ORDER" | "OWN_UPLOAD" | "CONFLICT_OF_INTEREST";
        };
        TransferResults: {
            transfers: components["schemas"]["TransferResult"][];
        };
        TrialOrder: {
            id: string;
            paymentFailed: boolean;
            status: "PENDING" | "BACKORDERED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
        };
        TriedPlace: {
            country: string;
            postalCode?: string;
        };
        UnclaimedUnits: {
            productId: string;
            units: number;
        };
        Unlink: {
            password: string;
        };
        UnpaidGrant: {
            orderId: string;
            productId: string;
            quantity: number;
        };
        UnpaidLimit: {
            raised?: components["schemas"]["RaisedLimit"];
            shopBottlesMax: number;
        };
        UnreadableCell: {
            cause: "QUANTITY" | "TIME" | "DATE" | "AMBIGUOUS_DATE" | "RECEIPT";
            text: string;
        };
        UpdateProfile: {
            currentPassword?: string;
            locale?: "ko" | "en" | "de" | "fr";
            name?: string;
            password?: string;
        };
        UploadedPicture: {
            name: string;
        };
        UploadedStatement: {
            debits: number;
            duplicates: number;
            heldOrders: number;
            matched: number;
            notCounted: number;
            onOtherAccounts: number;
            otherAccounts: string[];
            otherRows: number;
            pending: number;
            refunds: number;
            secondTexts: number;
            tooOld: number;
            unmatched: number;
        };
        Uptime: {
            status: string;
        };
        Vat: {
            changes: components["schemas"]["VatRateChange"][];
            percent?: number;
        };
        VatAmounts: {
            gross: number;
            net: number;
            vat: number;
        };
        VatAtRate: {
            amounts: components["schemas"]["VatAmounts"];
            country: string;
            export: boolean;
            vatPercent?: number;
        };
        VatForm: {
            changes?: components["schemas"]["VatRateChangeForm"][];
            percent: number;
        };
        VatRateChange: {
            from: string;
            percent: number;
        };
        VatRateChangeForm: {
            from: string;
            percent: number;
        };
        VatReport: {
            from: string;
            rates: components["schemas"]["VatAtRate"][];
            shipments: components["schemas"]["CountryShipments"][];
            total: components["schemas"]["VatAmounts"];
            until: string;
        };
        Violation: {
            detail: string;
            subject: string;
        };
        WaitlistPlace: {
            name: string;
            position: number;
            productId: string;
            saleId: string;
        };
        Wallet: {
            content: components["schemas"]["OwnCoupon"][];
            page: components["schemas"]["Page"];
            waitlists: components["schemas"]["CouponWaitlistPlace"][];
        };
        WebhookDelivery: {
            attemptedAt?: string;
            attempts: number;
            body: string;
            createdAt: string;
            httpStatus?: number;
            id: string;
            lastResult?: "ACCEPTED" | "REJECTED" | "REDIRECTED" | "GONE" | "BUSY" | "TIMED_OUT" | "UNREACHABLE" | "ADDRESS_NOT_ALLOWED" | "SECRET_UNREADABLE";
            status: "PENDING" | "DELIVERED" | "FAILED";
            type: string;
        };
        WebhookEndpoint: {
            active: boolean;
            failingSince?: string;
            id: string;
            lastResult?: "ACCEPTED" | "REJECTED" | "REDIRECTED" | "GONE" | "BUSY" | "TIMED_OUT" | "UNREACHABLE" | "ADDRESS_NOT_ALLOWED" | "SECRET_UNREADABLE";
            name: string;
            needsAttention: boolean;
            pausedUntil?: string;
            pending: number;
            previousSecretUntil?: string;
            suspended: boolean;
            topics: ("ORDERS" | "PAYMENTS" | "REFUNDS" | "STOCK" | "SALES" | "CUSTOMERS" | "INVOICES")[];
            url: string;
        };
        WebhookForm: {
            active: boolean;
            name: string;
            topics: ("ORDERS" | "PAYMENTS" | "REFUNDS" | "STOCK" | "SALES" | "CUSTOMERS" | "INVOICES")[];
            url: string;
        };
        WebhookSecret: {
            endedEarlierSecret?: boolean;
            id: string;
            secret: string;
        };
        WholeOrderReturn: {
            reason?: "CHANGED_MIND" | "DAMAGED" | "FAULTY" | "WRONG_WINE";
        };
        WineDiscount: {
            minimumBottles: number;
            name: components["schemas"]["LocalizedText"];
            percent: number;
            price: number;
            units: number;
        };
        WineSales: {
            figures: components["schemas"]["SalesFigures"];
            name: string;
            nameDe?: string;
            nameFr?: string;
            nameKo: string;
            productId: string;
            sku?: string;
        };
        WineSelection: {
            productIds: string[];
            types: string[];
        };
        WineSku: {
            id: string;
            sku: string;
        };
        WineStock: {
            available: number;
            onHand: number;
            productId: string;
            sku?: string;
        };
        WineStockChange: {
            change: number;
            productId: string;
            taking?: components["schemas"]["PosSaleSources"];
            title: string;
        };
        Winner: {
            customerId: string;
            orderId: string;
            orderStatus: string;
            place: number;
            productId: string;
            quantity: number;
        };
        Withdrawal: {
            deduction: number;
            id: string;
            late: boolean;
            name: string;
            orderId: string;
            productId: string;
            quantity: number;
            reason: "CHANGED_MIND" | "DAMAGED" | "FAULTY" | "WRONG_WINE";
            refundedInAdvance: boolean;
            requestedAt: string;
            returnId: string;
            settledAt?: string;
            status: "REQUESTED" | "REFUNDED" | "ENDED";
            waived: number;
        };
        WithdrawalReceipt: {
            deduction?: number;
            message?: string;
            quantity?: number;
            reason?: "CHANGED_MIND" | "DAMAGED" | "FAULTY" | "WRONG_WINE";
            restock: boolean;
        };
        WithdrawalRejection: {
            message: string;
        };
        WithdrawalStatement: {
            bulk: boolean;
            email: string;
            id: string;
            locale: string;
            name: string;
            orderId?: string;
            orderNumber: string;
            receivedAt: string;
            settledAt?: string;
            status: "OPEN" | "ACCEPTED" | "CLOSED";
        };
        Withdrawals: {
            dispatched: boolean;
            lateRequestsUntil?: string;
            returnable: components["schemas"]["ReturnItem"][];
            returns: components["schemas"]["ReturnView"][];
            statements?: components["schemas"]["WithdrawalStatement"][];
            until?: string;
            withdrawals: components["schemas"]["Withdrawal"][];
        };
        ZoneDraft: {
            countries: string[];
            postalCodes: string[];
        };
        ZoneDrafts: {
            place?: components["schemas"]["TriedPlace"];
            zones: components["schemas"]["ZoneDraft"][];
        };
        ZoneForm: {
            countries: string[];
            freeFrom?: number;
            name: string;
            postalCodes: string[];
            prices: components["schemas"]["ZonePriceForm"][];
            vat?: components["schemas"]["ZoneVatForm"];
        };
        ZonePreview: {
            conflictsWith?: number;
            inVatArea: string[];
            postalCodes: components["schemas"]["PostalCodeReading"][];
        };
        ZonePriceForm: {
            cost: number;
            upTo?: number;
        };
        ZoneVat: {
            changes: components["schemas"]["VatRateChange"][];
            kind: "SHOP_RATE" | "OWN_RATE" | "EXPORT";
            percent?: number;
        };
        ZoneVatForm: {
            changes?: components["schemas"]["VatRateChangeForm"][];
            kind: "SHOP_RATE" | "OWN_RATE" | "EXPORT";
            percent?: number;
        };
        ZonesPreview: {
            place?: components["schemas"]["PlacePreview"];
            zones: components["schemas"]["ZonePreview"][];
        };
    };
    responses: {
        Problem: {
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
    };
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    keyListPublicKeys: {
        responses: {
            200: {
                content: {
                    "application/json": {
                        [key: string]: unknown;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    addressRecent: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["RecentAddress"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    addressQuote: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["DeliveryQuery"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DeliveryQuote"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    addressRules: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AddressRules"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    addressFind: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddressQuery"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FoundAddresses"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    addressRemove: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    alertList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AlertStatus"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfAllocationView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationListMine: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OwnAllocation"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AllocationView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationChoose: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Leftover"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AllocationView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    storyFindForAllocation: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleStory"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfAnnouncementView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementCreate: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AnnouncementDraft"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["AnnouncementView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AnnouncementView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementReplace: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AnnouncementDraft"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AnnouncementView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementDelete: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementEmail: {
        parameters: {
            query: {
                language: "KO" | "EN";
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementEstimate: {
        parameters: {
            query?: {
                sendAt?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AnnouncementEstimate"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementPreview: {
        parameters: {
            query: {
                language: "KO" | "EN";
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["EmailPreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementSend: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AnnouncementSending"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AnnouncementView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementStop: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AnnouncementView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    announcementTest: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewAnnouncementTest"];
            };
        };
        responses: {
            202: {
            };
            default: components["responses"]["Problem"];
        };
    };
    shopAuditAudit: {
        parameters: {
            query?: {
                onlyChanges?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Check"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    findingList: {
        parameters: {
            query?: {
                status?: "OPEN" | "ACKNOWLEDGED" | "RESOLVED";
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfFinding"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    findingAcknowledge: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewAcknowledgement"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Finding"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    findingPreview: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OfferedRepairs"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    findingRepair: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ChosenRepair"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Finding"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopAuditLatest: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Findings"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopAuditStart: {
        parameters: {
            query?: {
                onlyChanges?: boolean;
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["Findings"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    claimAccountClaimAccount: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["AccountClaim"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    claimAccountRequestClaimLink: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["ClaimLinkRequest"];
            };
        };
        responses: {
            202: {
            };
            default: components["responses"]["Problem"];
        };
    };
    claimAccountPreviewClaim: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["ClaimToken"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AccountToClaim"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    authLogin: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Credentials"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["TokenPair"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sessionRequestLoginLink: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["LoginLinkRequest"];
            };
        };
        responses: {
            202: {
            };
            default: components["responses"]["Problem"];
        };
    };
    authLogout: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["RefreshToken"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    resetPasswordReset: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Reset"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    resetPasswordRequest: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasswordResetLinkRequest"];
            };
        };
        responses: {
            202: {
            };
            default: components["responses"]["Problem"];
        };
    };
    authRefresh: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["RefreshToken"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["TokenPair"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    marketingConfirmSubscription: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["SubscriptionToken"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ConfirmedSubscription"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    marketingRequestSubscription: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["SubscriptionRequest"];
            };
        };
        responses: {
            202: {
            };
            default: components["responses"]["Problem"];
        };
    };
    bankStatementUpload: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
                answers?: string | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["UploadedStatement"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    bankStatementColumns: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
                answers?: string | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FilePreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    bankStatementQuestions: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
                answers?: string | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StatementQuestions"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    bankTransferList: {
        parameters: {
            query: {
                state: "OPEN" | "MATCHED" | "UNMATCHED" | "NOT_COUNTED" | "DECIDED";
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfBankTransferView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    bankTransferConfirm: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["TransferConfirmations"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["TransferResults"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    bankTransferDismiss: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["TransferDismissals"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["TransferResults"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    bankTransferAssign: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TransferAssignment"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["BankTransferView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    bankTransferReopen: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["BankTransferView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderInvoiceLatestBillingAddress: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["LatestBillingAddress"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentListCarriers: {
        responses: {
            200: {
                content: {
                    "application/json": string[];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderPaymentMethodsCheckoutOptions: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["CheckoutOptions"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfCampaign"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignCreate: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateCampaign"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["Campaign"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignReportReceiptKeys: {
        responses: {
            200: {
                content: {
                    "application/json": {
                        [key: string]: unknown;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignFind: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Campaign"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignReportAdmissions: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/x-ndjson": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignReportAudit: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PoolAudit"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    claimClaim: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                campaignId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ClaimResponse"];
                };
            };
            201: {
                content: {
                    "application/json": components["schemas"]["ClaimResponse"];
                };
            };
            202: {
                content: {
                    "application/json": components["schemas"]["ClaimResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    claimFindMine: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ClaimResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    claimLeave: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    claimReceipt: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Receipt"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignClose: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CloseCampaign"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Campaign"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignIssue: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                campaignId: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["IssueCoupons"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["Campaign"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignResume: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Campaign"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    campaignReportStatistics: {
        parameters: {
            path: {
                campaignId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PoolStatistics"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    ownCouponList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Wallet"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    couponReturnCreate: {
        parameters: {
            path: {
                code: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerGroupCustomerGroups: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["CustomerGroup"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerGroupCreateGroup: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["GroupName"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["CustomerGroup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerGroupRenameGroup: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GroupName"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerGroupDeleteGroup: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    groupInvitationInviteGroup: {
        parameters: {
            query?: {
                includeOptedOut?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["GroupInvitations"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerGroupGroupMembers: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["GroupMember"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerGroupChangeGroupMembers: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GroupChange"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerSearch: {
        parameters: {
            query: {
                q: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FoundCustomer"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerDirectoryCustomerDirectory: {
        parameters: {
            query?: {
                group?: string | null;
                only?: "CONSENTING" | "NOT_CONSENTING" | "UNCLAIMED" | null;
                sort?: "NEWEST" | "NAME" | "SPENT" | "LAST_ORDER" | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfListedCustomer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerClaimsList: {
        parameters: {
            query?: {
                all?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["CustomerClaim"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerContact: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Contact"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerOrderQuoteOrder: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrder"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderQuote"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerOrderList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfOrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerOrderPlace: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrder"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerListParticipations: {
        parameters: {
            query?: {
                all?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Participation"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReminderListOfCustomer: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["RemindedRelease"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    restockSubscriptionListOfCustomer: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SubscribedProduct"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerDirectoryCustomerSpending: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Spending"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["UnpaidLimit"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRaise: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewUnpaidLimit"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["UnpaidLimit"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerReset: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    databasesList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Databases"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    backupStatus: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["BackupStatus"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    databasesResolve: {
        parameters: {
            path: {
                service: string;
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DataLossResolution"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DatabaseState"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deadLettersSearch: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
                topic?: string | null;
                status?: "WAITING" | "REDRIVEN" | "DISCARDED" | null;
                q?: string | null;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DeadLetterPage"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deadLettersDiscard: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Discard"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DeadLetterView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deadLettersRedrive: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DeadLetterView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountCodeList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfDiscountCodeView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountCodeCreate: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateDiscountCode"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["DiscountCodeView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountCodeQuote: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["DiscountQuery"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DiscountQuote"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountCodeClose: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DiscountCodeView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountCodeUpdateLimits: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DiscountCodeLimits"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DiscountCodeView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountRuleList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfDiscountRuleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountRuleAdd: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewDiscountRule"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["DiscountRuleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountRuleReplace: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewDiscountRule"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DiscountRuleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    discountRuleDelete: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentListOptions: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Offered"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderList_1: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderDecline: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    orderClaim: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    holidayFind: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["HolidayView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    holidaySet: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewHoliday"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["HolidayView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    holidayRemove: {
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    invoiceList: {
        parameters: {
            query?: {
                month?: string | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfInvoiceView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    invoiceArchive: {
        parameters: {
            query: {
                month: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/zip": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    invoiceStatus: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["InvoiceStatus"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    invoiceFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["InvoiceView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    invoiceDownload: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/pdf": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    apiKeyList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfApiKey"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    apiKeyCreate: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewApiKey"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["CreatedApiKey"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    apiKeyRevoke: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    apiKeyAdopt: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ApiKey"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    providerLoginProviders: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["LoginProvider"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    marketingShowUnsubscribePage: {
        parameters: {
            query?: {
                token?: string | null;
            };
        };
        responses: {
            303: {
            };
            default: components["responses"]["Problem"];
        };
    };
    marketingEndMarketing: {
        parameters: {
            query?: {
                token?: string | null;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    mixedCaseList: {
        parameters: {
            query?: {
                q?: string | null;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["MixedCaseView"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    mixedCaseAdd: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewMixedCase"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["MixedCaseView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    mixedCaseAll: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfMixedCaseView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    mixedCaseFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["MixedCaseView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    mixedCaseReplace: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewMixedCase"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["MixedCaseView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    notificationList: {
        parameters: {
            query?: {
                orderId?: string | null;
                recipient?: string | null;
                customerId?: string | null;
                status?: "WAITING_FOR_ADDRESS" | "PENDING" | "SENDING" | "SENT" | "FAILED" | "IN_DOUBT" | "WITHDRAWN" | "SUPPRESSED" | "RECIPIENT_DELETED" | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfEmailSummary"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    notificationListMine: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfEmailSummary"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    newOrderRecipientFind: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Recipients"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    newOrderRecipientReplace: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Recipients"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Recipients"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    suppressionList: {
        parameters: {
            query?: {
                address?: string | null;
                inForce?: boolean | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfSuppression"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    suppressionLift: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SuppressionLift"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Suppression"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    notificationResend: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["EmailSummary"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    notificationText: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["EmailText"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    moneyEntryList: {
        parameters: {
            query: {
                state: "AWAITED" | "MISSING" | "SURPLUS";
                method?: "PROVIDER" | "AT_PICKUP" | "TRANSFER" | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfOrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    openingChecklist: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Checklist"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    openingLastEmail: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["EmailTest"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    openingSendEmail: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewTestEmail"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["EmailTest"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    openingProbeIdentification: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ProviderStatus"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    openingTestProvider: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ProviderStatus"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderList: {
        parameters: {
            query?: {
                status?: "PENDING" | "BACKORDERED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED" | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
                refunded?: boolean | null;
                postponed?: boolean | null;
                q?: string | null;
                from?: string | null;
                until?: string | null;
                newestFirst?: boolean;
                scope?: "all";
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfOrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderPlace: {
        parameters: {
            header?: {
                Prefer?: string | null;
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrder"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    changedOrderChanges: {
        parameters: {
            query?: {
                cursor?: string | null;
                size?: number;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ChangedOrders"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderCheckLimits: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrder"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentCreatePackingList: {
        parameters: {
            query?: {
                q?: string | null;
                from?: string | null;
                until?: string | null;
            };
        };
        responses: {
            200: {
                content: {
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderDiagnosticsPending: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PendingOrders"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderFindSavedChoices: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SavedChoices"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    staffActionList_1: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StaffAction"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerOrderQuoteAddition: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrder"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderQuote"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerOrderAddWines: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrder"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentChangeAddress: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddressChange"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderInvoicePutBillingAddress: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BillingAddress"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderInvoices"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Box"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentAdd: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BoxChoice"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    cancellationCancel: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Cancellation"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentClaim: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderFindCheckout: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderCheckout"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    reviewClear: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentCollect: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["HandOver"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    paymentExtensionMoveDeadline: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewDeadline"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderInvoiceDefaultBuyer: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DefaultBuyer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentDeliver: {
        parameters: {
            query?: {
                deliveredOn?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentWithdrawDelivery: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentSwitchMethod: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewFulfilment"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentChoose: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewFulfilment"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderInvoiceFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderInvoices"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    moneyEntryRecord: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewMoneyEntry"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    moneyEntryWithdraw: {
        parameters: {
            path: {
                id: string;
                entryId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    staffActionList: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderNote"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    staffActionAdd: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrderNote"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["OrderNote"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentPack: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentUnpack: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentSendToCellar: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    paymentFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PaymentDetails"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    paymentPay: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPayment"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            202: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    paymentExtensionExtend: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    offlinePaymentChoose: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PaymentMethodChoice"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderPaymentMethodsList: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderPaymentMethods"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    paymentStart: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Start"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["PaymentSession"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentPostpone: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Postponement"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentEndPostponement: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    quoteQuote: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewQuote"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["QuoteView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentReady: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Place"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentWithdrawReadiness: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderFind_1: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderRecord"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    refundList: {
        parameters: {
            query?: {
                all?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["RefundView"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    refundRefund: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewRefund"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["RefundView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    reinstatementReinstate: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Reinstatement"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    replacementList: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    replacementPlace: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewReplacement"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    returnRequest: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewReturn"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["ReturnView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    moneyEntryReleaseReversalHold: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentShip: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewShipment"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentWithdraw: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    timelineFind: {
        parameters: {
            query?: {
                language?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["TimelineEntry"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    orderDiagnosticsTrace: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderTrace"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalListForOrder: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Withdrawals"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalRequest: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Bottles"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["Withdrawal"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalRequestAll: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WholeOrderReturn"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["Withdrawals"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    paymentDifferenceList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfListed"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    disputeList: {
        parameters: {
            query?: {
                orderId?: string | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfOfOrder"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    disputeDecide: {
        parameters: {
            path: {
                orderId: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Decision"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    duplicatePaymentList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfDuplicatePaymentView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    paymentNotificationReceive: {
        requestBody?: {
            content: {
                "application/json": string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    openRefundList: {
        parameters: {
            query?: {
                state?: "REQUESTED" | "ACCEPTED" | "HELD" | "FAILED" | "DUE" | "REFUNDED" | "SETTLED" | "SET_OFF" | "CHARGED_BACK" | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfRefund"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    openRefundRetry: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Refund"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    openRefundSettle: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Settlement"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Refund"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    statementFind: {
        parameters: {
            query: {
                from: string;
                until: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentFindByPickupCode: {
        parameters: {
            query: {
                code: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OrderView"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    priceChangeList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfPriceChange"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    priceChangePreview: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPriceChange"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["PriceChange"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    priceChangeFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PriceChange"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    priceChangeApply: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PriceChange"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    priceChangeListLines: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfPriceChangeLine"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    priceChangeUndo: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PriceChange"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    priceQuoteQuote: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["PriceQuoteRequest"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PriceQuote"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    productSearch: {
        parameters: {
            query?: {
                q?: string | null;
                partial?: boolean | null;
                country?: string | null;
                region?: string | null;
                grape?: string | null;
                producer?: string | null;
                vintage?: string | null;
                bottleMl?: number | null;
                type?: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS" | null;
                minPrice?: number | null;
                maxPrice?: number | null;
                available?: boolean | null;
                forSale?: boolean | null;
                status?: ("DRAFT" | "PUBLISHED" | "ARCHIVED")[] | null;
                featured?: boolean | null;
                variantsOf?: string | null;
                sort?: string | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FoundProducts"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    productAdd: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewProduct"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["Product"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    productChangeInBulk: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["ProductsChange"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    termCountries: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Term"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    termFacet: {
        parameters: {
            query: {
                of: "COUNTRY" | "REGION" | "GRAPE" | "PRODUCER" | "VINTAGE" | "BOTTLE_ML";
                find?: string | null;
                size?: number | null;
                q?: string | null;
                partial?: boolean | null;
                country?: string | null;
                region?: string | null;
                grape?: string | null;
                producer?: string | null;
                vintage?: string | null;
                bottleMl?: number | null;
                type?: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS" | null;
                minPrice?: number | null;
                maxPrice?: number | null;
                available?: boolean | null;
                forSale?: boolean | null;
                status?: ("DRAFT" | "PUBLISHED" | "ARCHIVED")[] | null;
                featured?: boolean | null;
                variantsOf?: string | null;
                sort?: string | null;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Choices"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    productListMissing: {
        parameters: {
            query?: {
                type?: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS" | null;
                vintage?: number | null;
                nonVintage?: boolean | null;
                filled?: string[] | null;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": ("ALLERGENS" | "ALCOHOL" | "RESPONSIBLE_BUSINESS" | "INGREDIENTS" | "ENERGY" | "NUTRIENTS")[];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    productFileUpload: {
        parameters: {
            query?: {
                dryRun?: boolean;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "text/csv": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Imported"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importColumns: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FilePreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importDraftList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ImportDrafts"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importDraftComplete: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["DraftCompletion"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["CompletedDrafts"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importDraftDiscard: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["DraftSelection"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    importList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ImportJob"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importStart: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
                producer?: string | null;
                type?: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS" | null;
                country?: string | null;
                bottleMl?: number | null;
                price?: number | null;
                initialStock?: number | null;
                forSale?: boolean | null;
                priceFactor?: number | null;
                answers?: string;
                asDrafts?: boolean;
                fileName?: string | null;
                guided?: boolean;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importCancel: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importListRetained: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["KeptWine"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importPhotoProgress: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ImportedPhotos"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importPublish: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importListRemarks: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["RemarkedRow"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importUndo: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importPreview: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
                producer?: string | null;
                type?: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED" | "GOODS" | null;
                country?: string | null;
                bottleMl?: number | null;
                price?: number | null;
                initialStock?: number | null;
                forSale?: boolean | null;
                priceFactor?: number | null;
                answers?: string;
                guided?: boolean;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ImportPreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shortageList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StockShortage"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    skuLookupSkus: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["SkuLookup"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WineSku"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    stockUpdateLines: {
        parameters: {
            query?: {
                preview?: boolean;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StockUpdate"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StockUpdateResult"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    stockUpdateFile: {
        parameters: {
            query: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
                kind: "SALES" | "DIFFERENCES" | "DELIVERIES" | "COUNT";
                at?: string | null;
                day?: string | null;
                reference?: string | null;
                earlierFile?: "REPLACE" | "ADD" | null;
                dayOfCount?: "BEFORE" | "AFTER" | null;
                preview?: boolean;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StockUpdateResult"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    stockUpdateColumns: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FilePreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    productUnclaimed: {
        parameters: {
            query: {
                ids: string[];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["UnclaimedUnits"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    termSuggestions: {
        parameters: {
            query: {
                q: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Suggestions"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    termList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Terms"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    ownTermMissing: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfMissingTerm"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    ownTermList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfOwnTerm"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    ownTermSave: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewTerm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OwnTerm"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    ownTermDelete: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    productFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Product"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    productDelete: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    productChange: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ProductChange"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ChangedProduct"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    stockCorrect: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Correction"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StockView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    priceQuoteDiscounts: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WineDiscount"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    stockMovements: {
        parameters: {
            query?: {
                page?: number | null;
                size?: number | null;
                after?: number | null;
                exactTotal?: boolean | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfMovementView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    photoReplace: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "image/*": string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    photoRemove: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    photoFind: {
        parameters: {
            query?: {
                size?: "SMALL" | "MEDIUM" | "LARGE" | null;
            };
            path: {
                id: string;
                hash: string;
            };
        };
        responses: {
            200: {
                content: {
                    "image/jpeg": string;
                    "image/png": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    photoRemoveByHash: {
        parameters: {
            path: {
                id: string;
                hash: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    photoPutFirst: {
        parameters: {
            path: {
                id: string;
                hash: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    photoAdd: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "image/*": string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    stockReceive: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StockReceipt"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StockView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    restockSubscriptionFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["RestockSubscription"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    restockSubscriptionSubscribe: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    restockSubscriptionUnsubscribe: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    stockStock: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StockView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReminderList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["RemindedRelease"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    replenishmentList: {
        parameters: {
            query?: {
                status?: "OPEN" | "ORDERED" | "FULFILLED" | "FAILED" | null;
                productId?: string | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfReplenishment"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    salesReportSales: {
        parameters: {
            query?: {
                from?: string | null;
                until?: string | null;
                saleId?: string | null;
                limit?: number;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SalesReport"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    vatReportVat: {
        parameters: {
            query: {
                from: string;
                until: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["VatReport"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    restockSubscriptionList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SubscribedProduct"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    unsubscribeShowConfirmation: {
        parameters: {
            query?: {
                token?: string | null;
            };
        };
        responses: {
            200: {
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    unsubscribeUnsubscribe: {
        parameters: {
            query?: {
                token?: string | null;
            };
        };
        responses: {
            200: {
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    returnList: {
        parameters: {
            query?: {
                dispatched?: boolean | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfReturnView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    returnCancel: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReturnCancellation"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ReturnView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    returnReceive: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReturnReceipt"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ReturnView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    returnPreview: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReturnReceipt"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ReceiptPreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    returnReject: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReturnRejection"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ReturnView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sagaSearch: {
        parameters: {
            query?: {
                state?: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED" | null;
                phase?: "RUNNING" | "COMPENSATING" | "COMPENSATED" | null;
                stuck?: boolean | null;
                reason?: "STOCK_OUT" | "PROMO_CODE_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED" | "SOLD_AT_POS" | "AMOUNT_MISMATCH" | null;
                q?: string | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfSagaView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sagaSummary: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SagaSummary"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sagaFind: {
        parameters: {
            path: {
                orderId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SagaView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sagaCancel: {
        parameters: {
            path: {
                orderId: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Reason"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["SagaView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sagaPause: {
        parameters: {
            path: {
                orderId: string;
            };
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Note"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["SagaView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sagaPreview: {
        parameters: {
            query: {
                action: "RETRY" | "CANCEL" | "PAUSE" | "RESUME";
                reason?: string | null;
            };
            path: {
                orderId: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PreviewView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sagaResume: {
        parameters: {
            path: {
                orderId: string;
            };
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Note"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["SagaView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sagaRetry: {
        parameters: {
            path: {
                orderId: string;
            };
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Note"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["SagaView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
                current?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfSaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleCreate: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewSale"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["SaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportReceiptKeys: {
        responses: {
            200: {
                content: {
                    "application/json": {
                        [key: string]: unknown;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    entryListWaitlists: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WaitlistPlace"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleDelete: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    saleChange: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SalePatch"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportAdmissions: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/x-ndjson": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationRequestList: {
        parameters: {
            query?: {
                productId?: string | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfAllocationRequestView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationRequestFindMine: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OwnAllocationRequest"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationRequestSave: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewAllocationRequest"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["OwnAllocationRequest"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationRequestWithdraw: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationRequestGrant: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
                allocationRequestId: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewAllocationRequest"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AllocationRequestView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listDownload: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ListedShare"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listReplace: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewShare"][] | null;
                "application/octet-stream": string;
                "text/csv": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AllocationView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listColumns: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
                "text/csv": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FilePreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listGrantManually: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewGrant"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["ShareOrder"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listLog: {
        parameters: {
            query?: {
                productId?: string | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfLoggedAction"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listPreview: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
                "text/csv": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["CheckedList"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listSuggest: {
        parameters: {
            query?: {
                productId?: string | null;
                months?: number;
                perCustomer?: number;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SuggestedList"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportAudit: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["AuditView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleCancellationProgress: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleCancellationView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleCancellationCreate: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewSaleCancellation"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleCancellationView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleClose: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportEntries: {
        parameters: {
            query?: {
                outcome?: "ADMITTED" | "WAITLISTED" | "SOLD_OUT" | "ALREADY_ENTERED" | "INELIGIBLE" | "SALE_NOT_OPEN" | "SALE_CLOSED" | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfPastEntry"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    entryEnter: {
        parameters: {
            header?: {
                "Queue-Ticket"?: string | null;
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["NewEntry"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["EntryView"];
                };
            };
            202: {
                content: {
                    "application/json": components["schemas"]["EntryView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    entryFindMine: {
        parameters: {
            query?: {
                optional?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["EntryView"];
                };
            };
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    entryLeave: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    saleExclude: {
        parameters: {
            path: {
                id: string;
                customerId: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewExclusion"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    saleReadmit: {
        parameters: {
            path: {
                id: string;
                customerId: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationRequestListMine: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["UnpaidGrant"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    allocationRequestTotals: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["GrantTotals"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportHolders: {
        parameters: {
            query?: {
                productId?: string | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfHolder"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportLots: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/x-ndjson": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportLotReceipt: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["LotReceipt"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleOpen: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportOutcomes: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/x-ndjson": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    salePause: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    relatedEntryList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfRelatedEntry"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReminderRequest: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReminderCancel: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    saleResume: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    reviewGroups: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ReviewGroup"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportStatistics: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["StatisticsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    storyFindForRelease: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleStory"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    storyReplace: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StoryForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleStory"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseReportWinners: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfWinner"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    saleWriteOff: {
        parameters: {
            query?: {
                productId?: string | null;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewWriteOff"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SaleView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sesNotificationReceive: {
        requestBody: {
            content: {
                "*/*": string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    sessionLogin: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Credentials"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    sessionLogout: {
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    sessionSignUpAsGuest: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["GuestSignUp"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    providerLinkProvider: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["AccountToLink"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    sessionLogInWithLink: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["LoginLinkToken"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    passkeyLogin: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasskeyAssertion"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    passkeyBeginLogin: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PasskeyChallenge"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    providerBeginAtProvider: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ProviderPage"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    providerReturnFromProvider: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ProviderCode"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ProviderLogin"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sessionRefresh: {
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    providerSignUpWithProvider: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["ProviderSignUp"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsFind: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveAge: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditAgeForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveBranding: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditBrandingForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsChanges: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfSettingsChange"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsPublishContent: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditContentForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsPreviewCurrency: {
        parameters: {
            query: {
                currency: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["CurrencyPreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveDelivery: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditDeliveryForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsPreviewZones: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["ZoneDrafts"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ZonesPreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveInvoices: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditInvoicingForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveLanguages: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditLanguagesForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveLimits: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditLimitsForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveMerchant: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditMerchantForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsPublishNotices: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditNoticesForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveOpening: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditOpeningForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSavePaymentMethods: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditPaymentMethodsForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSavePickup: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditPickupForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopPictureUpload: {
        requestBody: {
            content: {
                "image/*": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["UploadedPicture"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsPublishPrivacy: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditLegalTextForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveRegion: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditRegionForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsPublishTerms: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditLegalTextForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveTimesToPay: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditTimesToPayForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settingsSaveVat: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditVatForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["SettingsView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shipmentImportImportFile: {
        parameters: {
            query?: {
                carrier?: string | null;
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ImportedShipments"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shipmentImportColumns: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FilePreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopSeller: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ShopView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopDeliveryRates: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DeliveryRates"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopPage: {
        parameters: {
            path: {
                slug: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ContentPage"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopPicture: {
        parameters: {
            path: {
                name: string;
            };
        };
        responses: {
            200: {
                content: {
                    "image/jpeg": string;
                    "image/png": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopPrivacy: {
        parameters: {
            query?: {
                version?: string | null;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["LegalTextView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    shopTerms: {
        parameters: {
            query?: {
                version?: string | null;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["LegalTextView"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    staffList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfStaffMember"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    staffInvite: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Invitation"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["StaffMember"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    staffAccept: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Acceptance"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    staffChanges: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfRoleChange"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    staffRemove: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    twoFactorReset: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    fulfilmentListStores: {
        parameters: {
            query?: {
                all?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Store"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deliveryDeliver: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["DeliveryNotice"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["DeliveryNotice"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    todayFind: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Today"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    alertUptime: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Uptime"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userFind: {
        parameters: {
            query: {
                email: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userSignUp: {
        parameters: {
            header?: {
                "Idempotency-Key"?: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SignUp"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["Profile"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userConfirmEmail: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Confirmation"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    directoryDirectoryEntries: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["DirectoryLookup"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["DirectoryEntry"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    directoryMatchingUsers: {
        parameters: {
            query?: {
                group?: string | null;
                only?: "CONSENTING" | "NOT_CONSENTING" | "UNCLAIMED" | null;
                byName?: boolean | null;
                limit?: number | null;
                last?: number | null;
                countLimit?: number | null;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["MatchingUsers"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerImportImportCustomers: {
        parameters: {
            query?: {
                group?: string | null;
                locale?: string | null;
                consentsGivenWhere?: string | null;
                consentsGivenUntil?: string | null;
                dryRun?: boolean;
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ImportedCustomers"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerImportCustomerColumns: {
        parameters: {
            query?: {
                titleRow?: number | null;
                columns?: string | null;
                skipRows?: string | null;
                decimalMark?: "POINT" | "COMMA" | null;
                sheets?: string | null;
                charset?: string | null;
                separator?: "TAB" | "SEMICOLON" | "COMMA" | "PIPE" | null;
            };
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["FilePreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userLookUp: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Lookup"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userProfile: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userDelete: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["AccountDeletionRequest"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    userUpdate: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["UpdateProfile"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userResendConfirmation: {
        responses: {
            202: {
            };
            default: components["responses"]["Problem"];
        };
    };
    userChangeEmail: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["ChangeEmail"];
            };
        };
        responses: {
            202: {
            };
            default: components["responses"]["Problem"];
        };
    };
    identificationWindow: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["IdentificationWindow"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    identificationIdentify: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Identification"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordRemoveImportedAddress: {
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    userLogins: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Login"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userEndLogin: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EndLogin"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    marketingDecideOnMarketing: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["MarketingConsentChange"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    passkeyList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Passkey"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    passkeyAdd: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPasskey"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["Passkey"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    passkeyBeginAdding: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasskeyProof"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PasskeyOptions"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    passkeyRemove: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasskeyRemoval"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    providerProviderLinks: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ProviderLink"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    providerUnlinkProvider: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Unlink"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordFindMine: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["CustomerRecord"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    twoFactorState: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["State"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    twoFactorEnrol: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Password"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["Enrolment"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    twoFactorRemove: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasswordAndCode"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    twoFactorConfirm: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["Code"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["RecoveryCodes"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userSearch: {
        parameters: {
            query: {
                q: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userFindById: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordDeleteUnclaimed: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordBlock: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BlockReason"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordUnblock: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordSendClaimLink: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            202: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordErase: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    userCorrect: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GuestEmail"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Profile"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    userLoginsOfCustomer: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Login"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordWithdrawConsent: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordChangeNote: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CustomerNote"];
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    passkeyListOfCustomer: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Passkey"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    providerProviderLinksOfCustomer: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["ProviderLink"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    customerRecordFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["CustomerRecord"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointList: {
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WebhookEndpoint"][];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointAdd: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["WebhookForm"];
            };
        };
        responses: {
            201: {
                content: {
                    "application/json": components["schemas"]["WebhookSecret"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointFind: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WebhookEndpoint"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointChange: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WebhookForm"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WebhookEndpoint"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointDelete: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointConfirm: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WebhookEndpoint"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointDeliveries: {
        parameters: {
            query?: {
                status?: "PENDING" | "DELIVERED" | "FAILED" | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfWebhookDelivery"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointResend: {
        parameters: {
            path: {
                id: string;
                deliveryId: string;
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["WebhookDelivery"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointResendMissing: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["WebhookEndpoint"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointReplaceSecret: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WebhookSecret"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    webhookEndpointTest: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["WebhookDelivery"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalStatementList: {
        parameters: {
            query?: {
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfWithdrawalStatement"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalStatementSubmit: {
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewStatement"];
            };
        };
        responses: {
            202: {
                content: {
                    "application/json": components["schemas"]["StatementReceipt"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalStatementAccept: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StatementAcceptance"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WithdrawalStatement"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalStatementClose: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["WithdrawalStatement"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalList: {
        parameters: {
            query?: {
                status?: "REQUESTED" | "REFUNDED" | "ENDED";
                awaited?: boolean;
                dispatched?: boolean | null;
                page?: number;
                size?: number;
                after?: string | null;
                exactTotal?: boolean;
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["PageOfWithdrawal"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalEnd: {
        parameters: {
            path: {
                id: string;
            };
        };
        responses: {
            204: {
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalReceive: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WithdrawalReceipt"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Withdrawal"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalReject: {
        parameters: {
            path: {
                id: string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WithdrawalRejection"];
            };
        };
        responses: {
            200: {
                content: {
                    "application/json": components["schemas"]["Withdrawal"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    receiveCustomerWebhook: {
        parameters: {
            header: {
                "webhook-id": string;
                "webhook-timestamp": string;
                "webhook-signature": string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CustomerWebhook"];
            };
        };
        responses: {
            204: {
            };
            410: {
            };
        };
    };
    receiveInvoiceWebhook: {
        parameters: {
            header: {
                "webhook-id": string;
                "webhook-timestamp": string;
                "webhook-signature": string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvoiceWebhook"];
            };
        };
        responses: {
            204: {
            };
            410: {
            };
        };
    };
    receiveOrderWebhook: {
        parameters: {
            header: {
                "webhook-id": string;
                "webhook-timestamp": string;
                "webhook-signature": string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OrderWebhook"];
            };
        };
        responses: {
            204: {
            };
            410: {
            };
        };
    };
    receivePaymentWebhook: {
        parameters: {
            header: {
                "webhook-id": string;
                "webhook-timestamp": string;
                "webhook-signature": string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PaymentWebhook"];
            };
        };
        responses: {
            204: {
            };
            410: {
            };
        };
    };
    receiveRefundWebhook: {
        parameters: {
            header: {
                "webhook-id": string;
                "webhook-timestamp": string;
                "webhook-signature": string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RefundWebhook"];
            };
        };
        responses: {
            204: {
            };
            410: {
            };
        };
    };
    receiveSaleWebhook: {
        parameters: {
            header: {
                "webhook-id": string;
                "webhook-timestamp": string;
                "webhook-signature": string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SaleWebhook"];
            };
        };
        responses: {
            204: {
            };
            410: {
            };
        };
    };
    receiveStockWebhook: {
        parameters: {
            header: {
                "webhook-id": string;
                "webhook-timestamp": string;
                "webhook-signature": string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StockWebhook"];
            };
        };
        responses: {
            204: {
            };
            410: {
            };
        };
    };
    receiveTestWebhook: {
        parameters: {
            header: {
                "webhook-id": string;
                "webhook-timestamp": string;
                "webhook-signature": string;
            };
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TestWebhook"];
            };
        };
        responses: {
            204: {
            };
            410: {
            };
        };
    };
}
