/// The published log and the signed receipts, with which anybody can check who came first.
@NullMarked
package com.winemall.firstcome.proof;

import org.jspecify.annotations.NullMarked;
