package com.winemall.order.sales.ballot;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.receipt.AdmissionReceiptSigner;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Offer;
import org.springframework.stereotype.Component;

/// Signs what entrants can hold against the published files of a ballot. Each receipt is a compact
/// JWS, whose claims are in docs/reference/admission-log.md.
@Component
public class BallotReceiptSigner {

    private final AdmissionReceiptSigner receipts;

    BallotReceiptSigner(AdmissionReceiptSigner receipts) {
        this.receipts = receipts;
    }

    public String ofEntry(Offer offer, BallotEntry entry) {
        return receipts.ballotReceipt(
                offer.id().value(),
                entry.customerId().value(),
                BallotTerms.of(offer).drawAt(),
                entry.units(),
                entry.acceptsFewer());
    }

    String ofList(SaleId offer, String listHash) {
        return receipts.listReceipt(offer.value(), listHash);
    }
}
