/// Reads bank statements from CAMT files and spreadsheets.
@NullMarked
package com.winemall.order.banktransfers.files;

import org.jspecify.annotations.NullMarked;
