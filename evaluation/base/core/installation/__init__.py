"""Information about the computer, the network and the data folder that the site runs on."""
