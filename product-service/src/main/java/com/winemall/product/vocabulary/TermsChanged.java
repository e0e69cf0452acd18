package com.winemall.product.vocabulary;

import java.util.List;

/// Published within the transaction in which the merchant changes a term.
///
/// @param names the entered names that have other translations or relatives now, as
///   [EnteredNameRepository#matching] returns them
public record TermsChanged(TermKind kind, List<String> names) {}
