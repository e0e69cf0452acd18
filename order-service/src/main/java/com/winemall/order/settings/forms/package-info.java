/// The request bodies of the sections of the settings, with their validation and the preview of
/// delivery zones.
@NullMarked
package com.winemall.order.settings.forms;

import org.jspecify.annotations.NullMarked;
