/// Shared settings and their validation at startup. An application refuses to start with an invalid
/// or unknown setting, and prints what the operator has to change.
@NullMarked
package com.winemall.settings;

import org.jspecify.annotations.NullMarked;
