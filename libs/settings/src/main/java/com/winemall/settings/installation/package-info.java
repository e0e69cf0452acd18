/// The operator's settings. An application refuses to start with an invalid or unknown one, and
/// prints what has to change.
@NullMarked
package com.winemall.settings.installation;

import org.jspecify.annotations.NullMarked;
