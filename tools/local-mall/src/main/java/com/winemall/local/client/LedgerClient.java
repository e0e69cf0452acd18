package com.winemall.local.client;

import java.net.URI;
import tools.jackson.databind.json.JsonMapper;

/// Reads the payment provider's ledger.
public final class LedgerClient {

    private final MallClient http;

    public LedgerClient(URI address) {
        this.http = new MallClient(address);
    }

    /// Sums over all payments.
    public Totals totals() {
        var totals = http.get("/ledger", null).expect(200).body();
        return JsonMapper.shared().treeToValue(totals, Totals.class);
    }

    /// In minor units.
    public record Totals(long authorized, long captured, long voided, long refunded) {

        /// Authorised, and neither captured nor voided.
        public long held() {
            return authorized - captured - voided;
        }
    }
}
