/// The published log and the signed receipts, with which customers can check who came first.
@NullMarked
package com.winemall.firstcome.receipt;

import org.jspecify.annotations.NullMarked;
