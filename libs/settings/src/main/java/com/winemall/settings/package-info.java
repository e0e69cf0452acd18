/// The merchant's settings: [ShopSettings] has one `Section` for each subject.
@NullMarked
package com.winemall.settings;

import org.jspecify.annotations.NullMarked;
