// The button that made the meeting also hands over its pack. Without this script the link does.
addEventListener("load", () => document.getElementById("pack").click());
