package com.winemall.planted.roles;

import com.winemall.starter.jobs.PollingJob;

interface CorkTimer extends PollingJob {}
