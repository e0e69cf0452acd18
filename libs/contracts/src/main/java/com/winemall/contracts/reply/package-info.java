/// Replies to commands of the saga and of sales.
@NullMarked
package com.winemall.contracts.reply;

import org.jspecify.annotations.NullMarked;
