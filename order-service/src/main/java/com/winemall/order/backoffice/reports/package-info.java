/// Sales and VAT reports. The sales report shows a period by wine, by customer, by release and by
/// day.
@NullMarked
package com.winemall.order.backoffice.reports;

import org.jspecify.annotations.NullMarked;
