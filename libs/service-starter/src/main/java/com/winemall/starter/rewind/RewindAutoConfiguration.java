package com.winemall.starter.rewind;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Provides [Rewinds].
@AutoConfiguration
@Import({PublishedMarks.class, RewindDetector.class, Rewinds.class, RewindTables.class})
public class RewindAutoConfiguration {}
