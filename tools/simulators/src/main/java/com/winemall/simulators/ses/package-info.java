/// Amazon SES: takes emails, shows them, and reports bounces and complaints through Amazon SNS.
@NullMarked
package com.winemall.simulators.ses;

import org.jspecify.annotations.NullMarked;
