package com.winemall.planted.entities;

import jakarta.persistence.Entity;

@Entity
class Bottle {}
