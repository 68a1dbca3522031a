"""Who held which seat on a day, in which term and at which level."""
