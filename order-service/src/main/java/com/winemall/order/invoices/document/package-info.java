/// The content of an invoice or a credit note, and its rendering as a PDF/A-3 with Factur-X.
/// Nothing here knows the database or an order.
@NullMarked
package com.winemall.order.invoices.document;

import org.jspecify.annotations.NullMarked;
