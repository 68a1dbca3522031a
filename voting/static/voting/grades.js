// marks.js for one grade a subject: the usual page stays light.
window.ballotMarks = (_booth, questions) => {
  const radio = (index) => questions[index].querySelector("input:checked");
  const isOpen = (index) => !radio(index);
  return {
    read: () => questions.map((_question, index) => (radio(index) ? radio(index).value : "-")),
    restore: (marks) => questions.forEach((question, index) => {
      const choice = question.querySelector(`input[value="${marks[index]}"]`);
      if (choice) choice.checked = true;
    }),
    words: (index, blank) => ({ label: radio(index) ? radio(index).parentElement.textContent : blank }),
    lineTitles: questions.map((question) => question.querySelector(".who").textContent),
    mistake: () => null,
    isOpen,
    isBlank: isOpen,
  };
};
