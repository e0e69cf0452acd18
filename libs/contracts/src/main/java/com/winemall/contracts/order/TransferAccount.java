package com.winemall.contracts.order;

/// The merchant's bank account, as shown to customers.
///
/// @param number the account number or the IBAN
public record TransferAccount(String bank, String number, String holder) {}
