/// Announcements: the merchant's advertising for a release, an allocation or some wines, sent to
/// the customers who have agreed to it (ADR 67).
@NullMarked
package com.winemall.notification.announcement;

import org.jspecify.annotations.NullMarked;
