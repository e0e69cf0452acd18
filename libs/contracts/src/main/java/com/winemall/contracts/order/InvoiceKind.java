package com.winemall.contracts.order;

/// Whether a document charges an amount or credits it.
public enum InvoiceKind {
    INVOICE,
    CREDIT_NOTE
}
