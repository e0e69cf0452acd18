package com.winemall.planted.roles;

import com.winemall.starter.jobs.PollingJob;

interface CorkSweeper extends PollingJob {}
