/// One [Section] for each subject of the merchant's settings.
@NullMarked
package com.winemall.settings.sections;

import org.jspecify.annotations.NullMarked;
