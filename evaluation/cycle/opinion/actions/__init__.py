"""Actions on voters' opinions: collecting, correcting, reading and releasing them."""
